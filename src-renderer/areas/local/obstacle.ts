import type { FailureCode } from '@shared/contract/base/failures';
import { groupsOf } from '@shared/contract/links';
import type { Cluster } from '@shared/contract/local';
import type { NodeState, Trouble } from '@shared/contract/nodes';
import { isDataDamaged, isDataGone } from '@shared/local/running';
import { isRunningNode, type NodeView } from '../../members/nodes';
import type { Quorum } from '../../members/quorum';
import { isVoter } from '../../members/role';

/** Why one step does not bring a lost quorum back. `data`: too few nodes can start. `links`: links are cut, and nodes are missing, too. */
export type Obstacle = { readonly kind: 'data' } | { readonly kind: 'links'; readonly missing: number };

/** How many more voters must run before an election can succeed. Those outside Quorate count as running. */
export function missingVoters(nodes: readonly NodeView[], { needed, untold }: Quorum): number {
  const running = nodes.filter((view) => isVoter(view) && isRunningNode(view));
  return Math.max(0, needed - untold - running.length);
}

/** null when it is enough either to start nodes or to heal the links. */
export function obstacleOf({ faults }: Cluster, nodes: readonly NodeView[], quorum: Quorum): Obstacle | null {
  const missing = missingVoters(nodes, quorum);
  if (missing === 0) return null;
  const voters = nodes.filter(isVoter);
  const usable = voters
    .filter(({ node }) => !isDataGone(node.state) && !isDataDamaged(node.state))
    .map(({ name }) => name);
  if (usable.length < voters.length && usable.length + quorum.untold < quorum.needed) return { kind: 'data' };
  const groups = groupsOf(
    faults.map(({ fault }) => fault),
    usable,
  );
  return groups.length > 1 ? { kind: 'links', missing } : null;
}

const OF_SETUP: ReadonlySet<Trouble | FailureCode | undefined> = new Set<Trouble | FailureCode>([
  'flag-unknown',
  'port-taken',
  'binary-missing',
  'binary-too-old',
  'NODE_PORT_TAKEN',
  'CLUSTER_COPY_RUNS',
  'ETCD_GONE',
  'ETCD_REPLACED',
  'ETCD_UNUSABLE',
]);

/** Whether a node cannot start because of its flags, its ports or its etcd. Other data would not help it. */
export function failsBySetup(state: NodeState): boolean {
  if (state.kind === 'failed') return OF_SETUP.has(state.failure.code);
  return state.kind === 'exited' && OF_SETUP.has(state.reason?.trouble);
}

/** Troubles that a node would have with any version of etcd. */
const OF_ANY_VERSION: ReadonlySet<Trouble | undefined> = new Set<Trouble>([
  'port-taken',
  'data-folder-in-use',
  'data-refused',
  'data-older',
  'disk-full',
  'disk-failed',
]);

/** The signals that a program gets for its own faults. Any other one was sent by somebody. */
const OF_FAULTS: ReadonlySet<string> = new Set([
  'SIGABRT',
  'SIGBUS',
  'SIGFPE',
  'SIGILL',
  'SIGSEGV',
  'SIGSYS',
  'SIGTRAP',
]);

/** Whether a node's end may be the fault of its etcd. */
export function mayFailByVersion(state: NodeState): boolean {
  if (isDataGone(state)) return false;
  if (state.kind === 'failed') return state.failure.code.startsWith('ETCD_');
  if (state.kind === 'crashed') return OF_FAULTS.has(state.signal);
  return state.kind === 'exited' && !OF_ANY_VERSION.has(state.reason?.trouble);
}
