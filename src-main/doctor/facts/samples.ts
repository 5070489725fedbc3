import type { FailureCode } from '@shared/contract/base/failures';
import { needsSignIn } from '@shared/contract/base/refusals';
import type { Cluster } from '@shared/contract/local';
import { keepsStatus, type MembersReport } from '@shared/contract/members';
import { healthOf } from '@shared/health/health';
import { Failure } from '../../base/failure';
import { pause, waitAtMost } from '../../base/live';
import type { MembersSource } from '../../members/source';
import type { Limit } from './asked';

/** How long a member that hangs is waited for, once another has answered. Milliseconds. */
const HUNG_MS = 2000;
/** How often the first answer is looked for. Milliseconds. */
const LOOK_MS = 50;

/** Asks all members for their status. The source must have a listener. `cluster` is null for a remote one. */
export async function sampleMembers(
  source: MembersSource,
  cluster: () => Cluster | null,
  { ms, signal }: Limit,
): Promise<MembersReport> {
  const asked = source.refresh();
  const round = { isOver: false };
  void waitAtMost(asked, ms).then(() => (round.isOver = true));
  const anyAnswers = () =>
    source.state.value.rows.some((row) => keepsStatus(row) || (row.status !== null && !row.failure));
  while (!round.isOver && !signal.aborted && !anyAnswers()) await pause(LOOK_MS, signal);
  if (!round.isOver && !signal.aborted) await waitAtMost(asked, HUNG_MS);
  const state = source.state.value;
  return { ...state, health: healthOf(state, { cluster: cluster() }) };
}

/** What the user must give before anything can be asked. */
const OF_OUR_SECRETS: readonly FailureCode[] = ['SSH_KEY_LOCKED', 'CERTIFICATE_UNREADABLE', 'PRESET_FAILED'];

/** Throws when no endpoint can be used for want of a sign-in or a key. That says nothing about the cluster. */
export function refuseWithoutSecrets({ health, rows }: MembersReport): void {
  const failures = health.outage === null ? [] : rows.flatMap(({ failure }) => failure ?? []);
  const refusal = failures.find(({ code }) => needsSignIn(code) || OF_OUR_SECRETS.includes(code));
  if (refusal) throw new Failure(refusal.code, refusal.data);
}
