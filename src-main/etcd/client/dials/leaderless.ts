import { isMessage } from '@bufbuild/protobuf';
import { isLeaderless, isNotPermitted } from '../../failures';
import { StatusResponseSchema } from '../../gen/maintenance_pb';

/** Most elections are over by then. Also the pause between two tries. Milliseconds. */
const LASTING_MS = 2000;

/**
 * Notices that the member of a connection has had no leader for a while. Behind a load balancer, that member may be cut off
 * while another connection would reach the quorum.
 */
export class Leaderless {
  #since: number | null = null;
  #isTrying = false;

  /** `tryAnother` never fails. */
  constructor(private readonly tryAnother: () => Promise<void>) {}

  /** Takes the answer or the gRPC error of each call, and the error of each stream. */
  note(outcome: unknown): void {
    const leaderState = leaderStateIn(outcome);
    // A refused call may not have needed a leader, so it does not show that there is one.
    if (leaderState === 'led' && !(outcome instanceof Error)) this.#since = null;
    if (leaderState !== 'leaderless' || this.#isTrying) return;
    this.#since ??= performance.now();
    if (performance.now() - this.#since < LASTING_MS) return;
    this.#isTrying = true;
    void this.tryAnother().then(() => {
      this.#isTrying = false;
      this.#since = performance.now();
    });
  }
}

/** What an answer or an error says about the member's leader. When a call needs a leader, etcd checks that before the user. */
export function leaderStateIn(outcome: unknown): 'led' | 'leaderless' | 'unknown' {
  if (!isMessage(outcome, StatusResponseSchema)) {
    if (!(outcome instanceof Error)) return 'unknown';
    if (isLeaderless(outcome)) return 'leaderless';
    return isNotPermitted(outcome) ? 'led' : 'unknown';
  }
  if (outcome.leader === 0n) return 'leaderless';
  // A learner names its leader even when that is long gone.
  return outcome.isLearner ? 'unknown' : 'led';
}
