import type { NodeVerb } from '../contract/drill-script';
import type { ClusterNode } from '../contract/nodes';

/** Whether the node's process is in a state in which the verb does anything. */
export function isOpenTo(verb: NodeVerb, { state }: ClusterNode): boolean {
  if (verb === 'resume') return state.kind === 'paused';
  if (verb === 'pause') return 'pid' in state && state.kind !== 'paused';
  if (verb === 'kill' || verb === 'stop' || verb === 'fail-disk') return 'pid' in state;
  return verb !== 'start' || !('pid' in state);
}
