import type { FailureCode } from '@shared/contract/base/failures';
import { watch } from 'vue';
import { failureOf } from '../rpc/failure';
import { readAgainWhenLinked } from '../rpc/read-again';
import { useMembers } from './members';

const OF_OUTAGE: ReadonlySet<FailureCode | undefined> = new Set<FailureCode>([
  'NO_LEADER',
  'NO_ENDPOINT',
  'ENDPOINT_UNREACHABLE',
  'DEADLINE_EXCEEDED',
  'LEARNER',
]);

/**
 * Repeats a read that failed in an outage, as soon as the cluster on show has a leader or the link to the engine is back.
 * Until the effect scope ends. Not for actions, which the user repeats.
 */
export function readAgainAfterOutage(error: () => unknown, read: () => unknown): void {
  const members = useMembers();
  readAgainWhenLinked(error, read);
  watch(
    () => members.state?.leader?.term,
    (term) => {
      if (term !== undefined && OF_OUTAGE.has(failureOf(error())?.code)) void read();
    },
  );
}
