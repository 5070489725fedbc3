import type { WorkloadPlan } from '@shared/contract/workload';
import { isFailure } from '../base/failure';

/** What an operation sends besides its value: HTTP/2 frames, headers and the key. An estimate. */
const OPERATION_BYTES = 150;
/** The probes double from the first size, as TCP's window does. etcd takes 1.5 MiB by default. */
const [FIRST_BYTES, MAX_BYTES] = [8 * 1024, 2 ** 20];

/** What a plan sends or receives in a second, whichever is more. Without a rate, each client needs one answer within `answerMs`. */
export function bytesPerSecond(
  { perSecond, clients, valueBytes, readPercent }: WorkloadPlan,
  answerMs: number,
): number {
  const withValue = Math.max(readPercent, 100 - readPercent) / 100;
  return (perSecond ?? (clients * 1000) / answerMs) * (OPERATION_BYTES + withValue * valueBytes);
}

/**
 * Whether a link needs more than a second, on top of its round trip, to carry `bytes` (at most 1 MiB). `send` makes a request of
 * that size and waits for the answer. Takes up to nine round trips, and repeats a slow one. False when a request fails.
 */
export async function isTooNarrow(
  bytes: number,
  send: (bytes: number) => Promise<unknown>,
): Promise<boolean> {
  async function timed(size: number): Promise<number> {
    const sentAt = performance.now();
    await send(size);
    return performance.now() - sentAt;
  }
  const max = Math.min(bytes, MAX_BYTES);
  try {
    const limitMs = (await timed(0)) + 1000;
    for (let size = 0; size < max;) {
      size = Math.min(max, 2 * size || FIRST_BYTES);
      // One slow answer may be a stall.
      if ((await timed(size)) > limitMs && (await timed(size)) > limitMs) return true;
    }
  } catch (error) {
    if (!isFailure(error)) throw error;
  }
  return false;
}
