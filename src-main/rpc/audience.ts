import type { ClustersState } from '@shared/contract/local';
import type { NodeState } from '@shared/contract/nodes';
import type { Live } from '../base/live';

/** The procedures that the audience may call. All others are refused, so a new procedure is closed by default. */
const OPEN: ReadonlySet<string> = new Set([
  'app.hello',
  'app.stage',
  'local.watch',
  'members.watch',
  'drills.dictionary',
  'drills.watch',
  'timeline.open',
  'timeline.rows',
  'timeline.picture',
  'timeline.story',
]);

/**
 * The audience sees the state of local clusters and the log lines in their timeline. It sees no keys, recordings or
 * remote clusters.
 */
export function isOpenToAudience(procedure: string, input: unknown): boolean {
  const partOf = (whole: unknown, name: string): unknown => Reflect.get(Object(whole), name);
  const kinds = [input, partOf(input, 'connection')].map((part) => partOf(part, 'kind'));
  return OPEN.has(procedure) && kinds.every((kind) => kind === undefined || kind === 'local');
}

/** The clusters without their extra flags and without lines of their logs, which can hold secrets and keys. */
export function forAudience(state: Live<ClustersState>): Live<ClustersState> {
  return {
    get value() {
      const clusters = state.value.clusters.map((cluster) => ({
        ...cluster,
        tuning: { ...cluster.tuning, extraFlags: [] },
        nodes: cluster.nodes.map((node) => ({ ...node, state: withoutLog(node.state) })),
      }));
      return { clusters, unreadable: [] };
    },
    onChange: (listener) => state.onChange(listener),
  };
}

function withoutLog(state: NodeState): NodeState {
  if (state.kind === 'crashed') return { ...state, tail: [] };
  if (state.kind === 'unhealthy') return { ...state, reason: { ...state.reason, detail: '' } };
  if (state.kind !== 'exited') return state;
  return { ...state, tail: [], reason: state.reason && { ...state.reason, detail: '' } };
}
