import type { FailureCode } from '@shared/contract/base/failures';
import { isUnusable } from '@shared/contract/base/refusals';
import { isServing } from '@shared/contract/nodes';
import { keepsStatus } from '@shared/contract/members';
import { onScopeDispose, watch } from 'vue';
import { useConnection } from '../connection/current';
import { onConnectionSaved } from '../connection/saved';
import { failureOf } from '../rpc/failure';
import { readAgainOnReconnect } from '../rpc/read-again';
import { useMembers } from './members';

const OF_OUTAGE: ReadonlySet<FailureCode> = new Set([
  'NO_ENDPOINT',
  'ENDPOINT_UNREACHABLE',
  'DEADLINE_EXCEEDED',
  'LEARNER',
]);

/** Members that hide their status never show a new leader, so the read itself must find out. Milliseconds. */
const BLIND_EVERY_MS = 5000;

/**
 * Repeats a read that failed in an outage, as soon as the current cluster has a leader or the transport to the engine is back.
 * When a local cluster starts or a connection is saved, any failed read is repeated. Until the effect scope ends. Not for actions, which the user repeats.
 */
export function readAgainAfterOutage(error: () => unknown, read: () => unknown): void {
  const [connection, members] = [useConnection(), useMembers()];
  readAgainOnReconnect(error, read);
  onConnectionSaved(() => {
    if (error() !== null) void read();
  });
  const timer = setInterval(() => {
    if (isOutage(error()) && members.state?.rows.some(keepsStatus)) void read();
  }, BLIND_EVERY_MS);
  onScopeDispose(() => clearInterval(timer));
  watch(
    [
      () => members.state?.leader?.term,
      () => connection.cluster?.nodes.some(({ state }) => isServing(state)),
    ],
    ([term, serves], [termBefore, served]) => {
      if (error() === null) return;
      const hasNewLeader = term !== undefined && term !== termBefore;
      if ((serves && !served) || (hasNewLeader && isOutage(error()))) void read();
    },
  );
}

function isOutage(error: unknown): boolean {
  const code = failureOf(error)?.code;
  return code !== undefined && (OF_OUTAGE.has(code) || isUnusable(code));
}
