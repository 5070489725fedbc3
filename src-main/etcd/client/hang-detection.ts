import { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import { linkedAbort } from '../signals';
import type { Upstream } from './upstream';

/** After this time plus two round trips without an answer, the call's member is probed repeatedly. Milliseconds. */
const LOOK_AFTER_MS = 250;
const LOOK_AGAIN_MS = 1000;

export interface GuardOptions {
  readonly signal: AbortSignal | undefined;
  /** On a link without delay, a member that does not answer a probe within this time is hung. Milliseconds. */
  readonly hungAfterMs: number;
  /** Whether the call is useless once its member has lost its leader. */
  readonly needsLeader: boolean;
}

/**
 * Runs one call on `upstream`, and gives up long before its deadline when the member turns out to hang:
 * DEADLINE_EXCEEDED or NO_LEADER. Keeps waiting for a member that is slow but still answers probes.
 */
export async function withHangDetection<T>(
  upstream: Upstream,
  send: (signal: AbortSignal) => Promise<T>,
  options: GuardOptions,
): Promise<T> {
  const abort = linkedAbort(options.signal);
  const call = send(abort.signal);
  // The cancelled call still rejects; ignore that.
  call.catch(() => undefined);
  try {
    return await Promise.race([call, rejectWhenHung(upstream, abort.signal, options)]);
  } finally {
    abort.abort();
    void abort.dispose();
  }
}

/** Rejects when the member hangs; otherwise stays pending until `signal`. */
async function rejectWhenHung(
  upstream: Upstream,
  signal: AbortSignal,
  options: GuardOptions,
): Promise<never> {
  const startedAt = performance.now();
  const { timeouts } = upstream;
  let waitMs = LOOK_AFTER_MS + 2 * timeouts.roundTripMs;
  for (;;) {
    await pause(waitMs, signal);
    if (isAborted(signal)) return never();
    waitMs = LOOK_AGAIN_MS;
    const limitMs = timeouts.answerMs(options.hungAfterMs);
    const state = await lookAfter(upstream, limitMs);
    if (isAborted(signal)) return never();
    if (state === 'leaderless' && options.needsLeader)
      throw new Failure('NO_LEADER', { endpoint: upstream.endpoint });
    // On a narrow link the probe waits behind a request or an answer that is still on its way.
    if (state !== 'hangs' || upstream.channel.silentMs < limitMs) continue;
    const afterMs = Math.round(performance.now() - startedAt);
    if (Math.min(upstream.channel.silentMs, afterMs) < upstream.gapMs) {
      // Behind a load balancer, another connection may work.
      void upstream.channel.measure();
      continue;
    }
    const failure = new Failure('DEADLINE_EXCEEDED', { endpoint: upstream.endpoint, afterMs });
    upstream.learn(failure);
    throw failure;
  }
}

async function lookAfter(upstream: Upstream, limitMs: number): Promise<'leads' | 'leaderless' | 'hangs'> {
  const probe = upstream.probe().then(
    (hasLeader) => (hasLeader ? 'leads' : 'leaderless'),
    () => 'hangs' as const,
  );
  const limit = pause(limitMs)
    // After our own event loop was blocked, handle answers that arrived meanwhile before judging by time.
    .then(() => new Promise<void>((resolve) => setImmediate(() => setImmediate(resolve))))
    .then(() => 'hangs' as const);
  return Promise.race([probe, limit]);
}

function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}

function never(): Promise<never> {
  return new Promise(() => undefined);
}
