import type { FailureCode } from '@shared/contract/base/failures';
import type { NodeState, Trouble } from '@shared/contract/nodes';
import { isDataGone } from '@shared/local/running';

const OF_SETUP: ReadonlySet<Trouble | FailureCode | undefined> = new Set<Trouble | FailureCode>([
  'flag-unknown',
  'port-taken',
  'binary-missing',
  'binary-too-old',
  'FLAG_REFUSED',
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
