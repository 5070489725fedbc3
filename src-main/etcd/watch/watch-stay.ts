import type { MessageInitShape } from '@bufbuild/protobuf';
import { create } from '@bufbuild/protobuf';
import { Allowance } from '../../base/allowance';
import { Failure, isFailure } from '../../base/failure';
import { DisposableStore } from '../../base/lifecycle';
import { type Live, pause } from '../../base/live';
import { atOnceOrInSlices } from '../../base/pace/slices';
import { Damaged } from '../fields';
import type { WatchRequestSchema } from '../gen/watch_pb';
import { WatchCreateRequestSchema } from '../gen/watch_pb';
import { ANSWERS_MIB } from '../limits';
import type { EndpointLink } from '../links/endpoint-link';
import type { Lineage } from '../links/lineage';
import type { EtcdStream } from '../links/stream';
import { subjectOf } from '../subject';
import { Lag } from './lag';
import { Silence } from './silence';
import type { Stall } from './stall';
import { UnfinishedRevision } from './unfinished-revision';
import { WatchOrder } from './watch-order';
import { readResponse, type WatchAnswer, watchCall } from './watch-response';

/**
 * How many responses without events are read at once, and the pause before each further one, in milliseconds. etcd sends few of
 * them, but an endless flood would take a whole core.
 */
const [IDLE_AT_ONCE, IDLE_EVERY_MS] = [100, 10];

/** A member takes a watch within this time, or longer on a slow link. Milliseconds. */
const CREATED_MS = 3000;

export interface Stay {
  readonly link: EndpointLink;
  readonly request: MessageInitShape<typeof WatchCreateRequestSchema>;
  /** Changes whenever any call learns how an endpoint is; those findings count here, too. */
  readonly health: Live<unknown>;
  /** Takes each response of the member, one after another; true ends the stay. The work may rest where it yields, and yields `long` after a costly step. */
  readonly take: (response: WatchAnswer) => Generator<unknown, boolean>;
  /** What the cluster is known to have reached. */
  readonly lineage: Lineage;
  /** The revision up to which everything has arrived. */
  readonly covered: () => bigint;
  /** Makes a linearizable read. */
  readonly confirm: (signal: AbortSignal) => Promise<unknown>;
  /** The watch is behind that revision, or no longer (null). */
  readonly behind: (revision: bigint | null) => void;
  /** Shared by the stays of one watch. */
  readonly stall: Stall;
  readonly signal: AbortSignal;
}

/**
 * Watches at one member until `take` or `signal` ends it (returns null), or until it cannot continue there
 * (returns the reason). `hasleader` makes a member that loses its leader say so; a hanging member is noticed by
 * its silence. Takes a response in slices, and to its end: only `signal` stops that.
 */
export async function watchAt({
  link,
  request,
  health,
  take,
  signal,
  ...stay
}: Stay): Promise<Failure | null> {
  const store = new DisposableStore();
  let end: (failure: Failure | null) => void = () => undefined;
  const ended = new Promise<Failure | null>((resolve) => (end = resolve));
  const stop = () => end(null);
  signal.addEventListener('abort', stop);
  store.defer(() => signal.removeEventListener('abort', stop));
  store.add(health.onChange(() => endIfDown(link, end)));
  const order = new WatchOrder(stay.lineage);
  const unfinished = store.add(new UnfinishedRevision(stay.lineage));
  const idle = new Allowance(IDLE_AT_ONCE, IDLE_EVERY_MS);
  let restMs = 0;
  const unanswered = new AbortController();
  store.defer(() => unanswered.abort());
  let isBehind = false;
  const stalled = (afterMs: number) =>
    end(new Failure('DEADLINE_EXCEEDED', { endpoint: link.endpoint, afterMs }));
  // etcd can take minutes to split a revision into parts.
  const expectMore = () =>
    isBehind && !request.fragment ? stay.stall.wait(link.channel, stalled) : stay.stall.cancel();
  store.defer(() => stay.stall.cancel());
  try {
    function* taken(bytes: Uint8Array): Generator<unknown, void> {
      silence.heard();
      if (!unanswered.signal.aborted) unanswered.abort();
      const response = yield* read(bytes);
      restMs = response instanceof Damaged || response.events ? 0 : idle.spend();
      if (response instanceof Damaged) stream.fail(response);
      else if (!stay.lineage.accepts(link.endpoint, response) || !order.allows(response)) {
        void stream.dispose();
        end(unreadable(link));
      } else if (!unfinished.hasRoom(response)) {
        void stream.dispose();
        end(tooLarge(link));
      } else if (isRefusal(response, request.startRevision ?? 0n)) stream.fail(refusal(response));
      else if (yield* take(response)) end(null);
      else lag.heard(promisedBy(response));
      silence.heard();
      expectMore();
    }
    const stream: EtcdStream<typeof WatchRequestSchema> = await link.channel.stream(
      watchCall,
      {
        message: ({ value }) => {
          const work = taken(value);
          const step = () => {
            if (signal.aborted) return false;
            const next = work.next();
            return next.value === 'long' ? 'long' : next.done !== true;
          };
          return atOnceOrInSlices(undefined, step) ?? (restMs > 0 ? pause(restMs, signal) : undefined);
        },
        ended: end,
      },
      { signal, subject: subjectOf(create(WatchCreateRequestSchema, request)) },
    );
    store.add(stream);
    const ask = () => stream.send({ requestUnion: { case: 'progressRequest', value: {} } });
    const { lineage, covered, confirm } = stay;
    const tell = (behind: bigint | null) => {
      isBehind = behind !== null;
      expectMore();
      stay.behind(behind);
    };
    const lag = store.add(new Lag({ lineage, patience: link.patience, covered, ask, confirm, tell }));
    const silence = store.add(
      new Silence({
        ask,
        doubt: () => void lookAfter(link, end),
      }),
    );
    stream.send({ requestUnion: { case: 'createRequest', value: request } });
    void endIfIgnored(link, confirm, end, unanswered.signal);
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

/** As `readResponse`, but returns what is wrong with the response. */
function* read(bytes: Uint8Array): Generator<void, WatchAnswer | Damaged> {
  try {
    return yield* readResponse(bytes);
  } catch (error) {
    if (error instanceof Damaged) return error;
    throw error;
  }
}

function endIfDown({ health }: EndpointLink, end: (failure: Failure) => void): void {
  if (health.state !== 'fails' || !health.failure) return;
  const { code, data } = health.failure;
  end(new Failure(code, data));
}

/**
 * Ends a watch that gets no response although a later read does. After a restore, a member waits for ever for the Raft index in
 * an old token; the read then signs in again. `signal` aborts at the first response.
 */
async function endIfIgnored(
  { endpoint, patience }: EndpointLink,
  confirm: Stay['confirm'],
  end: (failure: Failure) => void,
  signal: AbortSignal,
): Promise<void> {
  const afterMs = Math.round(patience.answerMs(CREATED_MS));
  for (let isRead = false; ;) {
    await pause(afterMs, signal);
    if (signal.aborted) return;
    if (isRead) break;
    isRead = await confirm(signal).then(
      () => true,
      () => false,
    );
  }
  end(new Failure('DEADLINE_EXCEEDED', { endpoint, afterMs }));
}

/** A member that still answers is merely quiet. */
async function lookAfter(link: EndpointLink, end: (failure: Failure) => void): Promise<void> {
  try {
    if (!(await link.probe())) end(new Failure('NO_LEADER', { endpoint: link.endpoint }));
  } catch (error) {
    if (isFailure(error)) end(error);
  }
}

/** A compaction ends a watch only when it is above the watch's start. */
function isRefusal({ canceled, compactRevision }: WatchAnswer, start: bigint): boolean {
  return canceled && compactRevision <= start;
}

/** The revision up to which the member says that it has sent everything; 0 when it does not say. */
function promisedBy({ created, events, revision }: WatchAnswer): bigint {
  return created || events ? 0n : revision;
}

function unreadable({ endpoint }: EndpointLink): Failure {
  return new Failure('ANSWER_UNREADABLE', { endpoint, action: 'Watch', reason: { kind: 'revision' } });
}

function tooLarge({ endpoint }: EndpointLink): Failure {
  return new Failure('ANSWER_TOO_LARGE', { endpoint, action: 'Watch', limitMib: ANSWERS_MIB });
}

/** Built as if the server had ended the stream with this text, so that only one place interprets such texts. */
function refusal({ cancelReason }: WatchAnswer): Error {
  const details = cancelReason === '' ? 'EOF' : cancelReason;
  return Object.assign(new Error(details), { details });
}
