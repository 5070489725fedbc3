import type { MessageInitShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import { promisesEarly } from '@shared/etcd/known-bugs';
import { Failure, isFailure } from '../../base/failure';
import { DisposableStore } from '../../base/lifecycle';
import type { Live } from '../../base/live';
import { atOnceOrInSlices } from '../../base/scheduling/slices';
import { MalformedMessage } from '../fields';
import type { WatchRequestSchema } from '../gen/watch_pb';
import { WatchCreateRequestSchema } from '../gen/watch_pb';
import { ANSWERS_MIB } from '../limits';
import type { Upstream } from '../client/upstream';
import type { Lineage } from '../client/lineage';
import type { EtcdStream } from '../client/stream';
import { subjectOf } from '../request-subject';
import { Lag } from './lag';
import type { ProxyGuard } from './proxy-guard';
import { WatchLiveness, type Stalls } from './liveness';
import { SkipGuard } from './skip-guard';
import { type SoleMember, untilStalled } from './sole-member';
import { UnfinishedRevision } from './unfinished-revision';
import { readResponse, type WatchAnswer, watchCall } from './watch-response';

export interface WatchAttempt extends SoleMember {
  readonly upstream: Upstream;
  /** Null unless the endpoint is etcd's gRPC proxy. */
  readonly proxy: ProxyGuard | null;
  readonly request: MessageInitShape<typeof WatchCreateRequestSchema>;
  /** Changes whenever any call learns how an endpoint is; those findings count here, too. */
  readonly health: Live<unknown>;
  /**
   * Handles the member's responses one at a time; returning true ends the attempt. The generator yields where it may be
   * paused: `long` after a costly step, or a promise to wait for.
   */
  readonly take: (response: WatchAnswer) => Generator<unknown, boolean>;
  /** What the cluster is known to have reached. */
  readonly lineage: Lineage;
  /** Whether the watch was behind when its last attempt ended. */
  readonly wasBehind: boolean;
  /** The watch is behind that revision, or no longer (null). */
  readonly behind: (revision: bigint | null) => void;
  /** Shared by all attempts of one watch. */
  readonly stalls: Stalls;
  readonly signal: AbortSignal;
}

/**
 * Watches at one member until `take` or `signal` ends it, or it must start again (returns null), or until it cannot continue there
 * (returns the reason). `hasleader` makes a member that loses its leader say so; a hanging member is noticed by
 * its silence. Takes a response in slices, and to its end: only `signal` stops that.
 */
export async function watchAt({
  upstream,
  request,
  health,
  take,
  signal,
  ...attempt
}: WatchAttempt): Promise<Failure | null> {
  const store = new DisposableStore();
  let end: (failure: Failure | null) => void = () => undefined;
  const ended = new Promise<Failure | null>((resolve) => (end = resolve));
  const stop = () => end(null);
  signal.addEventListener('abort', stop);
  store.defer(() => signal.removeEventListener('abort', stop));
  store.add(health.onChange(() => endIfDown(upstream, end)));
  const unfinished = store.add(new UnfinishedRevision(attempt.lineage));
  const guard = new SkipGuard(upstream, request.key ?? new Uint8Array(0));
  try {
    function* taken(bytes: Uint8Array): Generator<unknown, void> {
      if (liveness.endIfSlept()) return;
      liveness.heard();
      if (!unfinished.take(bytes.length)) {
        giveUp(tooLarge(upstream));
        return;
      }
      const response = yield* read(bytes);
      const next = covered() + 1n;
      if (response instanceof MalformedMessage) stream.fail(response);
      else if (!attempt.lineage.accepts(upstream.endpoint, response)) giveUp(fromOtherCluster(upstream));
      else if (!unfinished.hasRoom(response)) giveUp(tooLarge(upstream));
      else if (isRefusal(response, request.startRevision ?? 0n)) stream.fail(refusal(response));
      // Only a new stream reports the compaction.
      else if (guard.doubts(response, next) && !(yield guard.prove(next, signal))) giveUp(null);
      else if (yield* take(response)) end(null);
      else if (response.events) lag.heardEvents(response.events.first);
      else lag.heard(response.created ? 0n : response.revision, isReliableProgress(response, upstream));
      unfinished.taken();
      liveness.heard();
    }
    function giveUp(failure: Failure | null): void {
      void stream.dispose();
      end(failure);
    }
    const stream: EtcdStream<typeof WatchRequestSchema> = await upstream.channel.stream(
      watchCall,
      { message: ({ value }) => run(taken(value), signal), ended: end },
      { signal, isLasting: true, subject: subjectOf(create(WatchCreateRequestSchema, request)) },
    );
    store.add(stream);
    const ask = () => stream.send({ requestUnion: { case: 'progressRequest', value: {} } });
    const { lineage, covered, confirm, stalls, proxy, wasBehind } = attempt;
    const liveness = store.add(new WatchLiveness({ upstream, proxy, stalls, ask, confirm, end }));
    const tell = (behind: bigint | null) => {
      // etcd can take minutes to split a revision into parts.
      liveness.expectEvents(behind !== null && !request.fragment);
      attempt.behind(behind);
    };
    const lag = store.add(
      new Lag({ lineage, timeouts: upstream.timeouts, covered, ask, confirm, wasBehind, tell }),
    );
    void untilStalled(attempt, signal).then(end);
    stream.send({ requestUnion: { case: 'createRequest', value: request } });
    const failure = await ended;
    await stream.dispose();
    return failure;
  } catch (error) {
    if (signal.aborted) return null;
    if (isFailure(error)) return error;
    throw error;
  } finally {
    await store.dispose();
  }
}

/** Does the work at once or in slices. Where it yields a promise, it waits for the result. Returns nothing when it is done at once. */
function run(
  work: Generator<unknown, void>,
  signal: AbortSignal,
  result?: unknown,
): Promise<void> | undefined {
  let awaited: Promise<unknown> | null = null;
  const step = () => {
    if (signal.aborted) return false;
    const { value, done } = work.next(result);
    if (value instanceof Promise) awaited = value;
    return value === 'long' ? 'long' : !awaited && done !== true;
  };
  const goOn = () => awaited?.then((value) => run(work, signal, value));
  return atOnceOrInSlices(undefined, step)?.then(goOn) ?? goOn();
}

/** As `readResponse`, but returns what is wrong with the response. */
function* read(bytes: Uint8Array): Generator<'long', WatchAnswer | MalformedMessage> {
  try {
    return yield* readResponse(bytes);
  } catch (error) {
    if (error instanceof MalformedMessage) return error;
    throw error;
  }
}

function endIfDown({ health }: Upstream, end: (failure: Failure) => void): void {
  if (health.state !== 'fails' || !health.failure) return;
  const { code, data } = health.failure;
  end(new Failure(code, data));
}

/** A compaction ends a watch only when it is above the watch's start. */
function isRefusal({ canceled, compactRevision }: WatchAnswer, start: bigint): boolean {
  return canceled && compactRevision <= start;
}

/** Whether a response without events proves that the member has sent everything up to its revision. */
export function isReliableProgress({ isRequested }: WatchAnswer, { version }: Upstream): boolean {
  return !isRequested || !promisesEarly(version);
}

function fromOtherCluster({ endpoint }: Upstream): Failure {
  return new Failure('ANSWER_UNREADABLE', { endpoint, action: 'Watch', reason: { kind: 'other-cluster' } });
}

function tooLarge({ endpoint }: Upstream): Failure {
  return new Failure('ANSWER_TOO_LARGE', { endpoint, action: 'Watch', limitMib: ANSWERS_MIB });
}

/** Built as if the server had ended the stream with this text, so that only one place interprets such texts. */
function refusal({ cancelReason }: WatchAnswer): Error {
  const details = cancelReason === '' ? 'EOF' : cancelReason;
  return Object.assign(new Error(details), { details });
}
