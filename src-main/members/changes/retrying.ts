import { type Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';

/**
 * etcd changes who its members are only when they have been connected for 5 s, and while somebody leads, so that is waited for.
 * Milliseconds.
 */
const CONNECTS_WITHIN_MS = 10_000;
/** The pause before another try. Milliseconds. */
export const AGAIN_MS = 250;

/** Repeats a change of the members for 10 s, while it fails in a way that `mayPass`. Then throws what `givenUp` makes of the failure. */
export async function retrying<T>(
  change: () => Promise<T>,
  mayPass: (failure: Failure) => boolean,
  givenUp = (failure: Failure) => failure,
): Promise<T> {
  const until = performance.now() + CONNECTS_WITHIN_MS;
  for (;;) {
    try {
      return await change();
    } catch (error) {
      if (!isFailure(error) || !mayPass(error)) throw error;
      if (performance.now() > until) throw givenUp(error);
      await pause(AGAIN_MS);
    }
  }
}
