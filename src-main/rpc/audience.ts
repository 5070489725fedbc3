import type { ClustersState } from '@shared/contract/local';
import type { NodeState } from '@shared/contract/nodes';
import type { Live } from '../base/live';

/** All that somebody with the audience's link may call. Whatever is not listed is refused, so a new procedure is closed to them. */
const OPEN: ReadonlySet<string> = new Set([
  'app.hello',
  'app.stage',
  'local.watch',
  'members.watch',
  'drills.watch',
  'timeline.open',
  'timeline.rows',
  'timeline.picture',
  'timeline.story',
]);

/** The audience sees how the local clusters are, but no keys, recordings or remote clusters, and only the timeline's log lines. */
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
