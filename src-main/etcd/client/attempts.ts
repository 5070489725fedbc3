import { ROUTE_DOWN } from '@shared/contract/base/refusals';
import { Failure, partsOf } from '../../base/failure';
import { pause } from '../../base/live';
import { Backoff } from '../../base/scheduling/backoff';
import { asFailure } from '../failures';
import { orCancelled } from '../signals';
import type { Upstream } from './upstream';
import { withHangDetection, type GuardOptions } from './hang-detection';
import type { HeldWrites } from './held-writes';
import type { Retries } from './retries';
import { isUnsent, retryVerdictOf } from '../retry-verdict';
import { REFUSED_REST_MS } from './dials/failed-dials';

/** An endpoint that answered within this time is sent a write without being probed first. Milliseconds. */
export const FRESH_MS = 1000;
/** How long a member may take to answer a probe before a read moves to another member, or a write is given up. */
const READ_HUNG_MS = 500;
const WRITE_HUNG_MS = 1000;
/** A read gets this long for its answer, however long it has waited for an endpoint. Milliseconds. */
const MIN_READ_MS = 1000;
/** A cluster that has had no leader for this long has lost its quorum, however long the call could wait. Milliseconds. */
const ELECTION_MS = 5000;
/** Followers can name a dead leader for two election timeouts, and etcd allows 50 s for each. Milliseconds. */
const LEADER_LOST_MS = 100_000;
/** Pause between attempts, long enough that the retries do not disturb an election. Milliseconds. */
const AGAIN_PAUSE_MS = 100;
/** The same for a cluster that has lost its quorum. */
const LEADERLESS_PAUSE_MS = 500;
/** This many refusals in a row by learners mean that no endpoint leads to a voter. */
const MAX_LEARNER_REFUSALS = 5;
/** A channel whose dial was refused repeats that error for a while; after this time it dials again. Milliseconds. */
const REDIAL_MS = REFUSED_REST_MS + 60;
/** How a probe fails when no endpoint answers. */
const NO_ANSWER: ReadonlySet<string> = new Set([
  'ENDPOINT_UNREACHABLE',
  'DEADLINE_EXCEEDED',
  'NO_ENDPOINT',
  ...ROUTE_DOWN,
]);
/** Failures of a member that answers probes but not the call. Unlike an election, they may last, so the pauses grow. */
const BACKS_OFF: ReadonlySet<string> = new Set(['ETCD_ERROR', 'ENDPOINT_UNREACHABLE', 'NO_LEADER']);

/** A call in progress: its purpose and its limits. */
export interface Task {
  readonly action: string;
  /** Whether it may be repeated, as every read may. */
  readonly read: boolean;
  /** Makes a read wait for a leader as every write does, under this name. */
  readonly heldAs?: string | undefined;
  /** See `CallOptions`. */
  readonly recheck?: (() => Promise<void>) | undefined;
  /** Milliseconds. The time that a write waits to be sent does not count. */
  readonly deadlineMs: number;
  readonly signal: AbortSignal | undefined;
  /** Cancels the call only while it was not sent. */
  readonly unsent?: AbortSignal | undefined;
}

/** A task, and its deadline on the client's clock. */
interface Timed extends Task {
  readonly until: number;
  /** See `HeldWrites.hold`. */
  readonly call: symbol;
}

/** An endpoint to send a call to, and whether the call was held before. */
interface Picked {
  readonly upstream: Upstream;
  readonly held: boolean;
}

/** What an attempt needs from its client. */
export interface AttemptContext {
  pick(options: { freshMs: number; avoid?: Upstream }): Promise<Upstream>;
  readonly held: HeldWrites;
  /** Whether it is known now that nobody leads, whatever leader the members may still name. */
  readonly leaderLost: () => boolean;
  readonly clock: () => number;
  readonly retries: Retries;
}

type Send<T> = (upstream: Upstream, signal: AbortSignal, leftMs: number) => Promise<T>;

/**
 * Retries until an attempt succeeds, the cluster itself refuses, or time is up. While the cluster has no leader, a write
 * that was not sent yet is held, for as long as it takes. `send` is told how many milliseconds are left.
 */
export function attempts<T>(client: AttemptContext, task: Task, send: Send<T>): Promise<T> {
  const timed = { ...task, call: Symbol(), until: client.clock() + task.deadlineMs };
  return untilAnswered(client, timed, send).finally(() => client.held.forget(timed.call));
}

async function untilAnswered<T>(client: AttemptContext, task: Timed, send: Send<T>): Promise<T> {
  const { read, signal } = task;
  let timed = task;
  const hungAfterMs = read ? READ_HUNG_MS : WRITE_HUNG_MS;
  const guard: GuardOptions = { signal, needsLeader: read, hungAfterMs };
  let avoid: Upstream | null = null;
  let [learners, restedMs] = [0, 0];
  const refusals = new Backoff(client.clock);
  for (let tries = 1; ; tries++) {
    const picked = await pickFor(client, timed, avoid);
    const { upstream } = picked;
    if (picked.held || tries > 1) await task.recheck?.();
    if (picked.held) timed = { ...task, until: client.clock() + task.deadlineMs };
    try {
      const answer = await withHangDetection(
        upstream,
        (attempt) => send(upstream, attempt, leftMs(client, timed, upstream)),
        guard,
      );
      client.retries.succeeded(task.action);
      upstream.noteOnTime(task.action);
      return answer;
    } catch (error) {
      const failure = asFailure(error);
      const verdict = retryVerdictOf(failure);
      // The member may answer probes and nothing else, so the next calls go to another one.
      if (failure.code === 'DEADLINE_EXCEEDED') {
        upstream.noteLate(task.action);
        void client.pick({ freshMs: 0, avoid: upstream }).catch(asFailure);
      }
      if (!read && isDropped(failure, task))
        throw outcomeUnknown(closedByApp(upstream), upstream.endpoint, task.action);
      if (!read && verdict !== 'elsewhere' && verdict !== 'final')
        throw outcomeUnknown(failure, upstream.endpoint, task.action);
      if (verdict === 'final' || verdict === 'answered') throw failure;
      learners = failure.code === 'LEARNER' ? learners + 1 : 0;
      const restMs = Math.max(AGAIN_PAUSE_MS, BACKS_OFF.has(failure.code) ? refusals.next() : 0);
      restedMs += restMs;
      // A read waits out an election and no more, even if its deadline is much later.
      if (learners >= MAX_LEARNER_REFUSALS || (read && restedMs >= ELECTION_MS)) throw failure;
      await waitBefore(client, timed, failure, restMs);
      avoid = upstream;
    }
  }
}

/** Whether a call was cancelled, but not by its caller: its endpoint was dropped or dialled again, and the member may have the write. */
function isDropped(failure: Failure, { signal, unsent }: Task): boolean {
  return failure.code === 'CANCELLED' && !signal?.aborted && !(unsent?.aborted && isUnsent(failure));
}

/** Waits for something that comes before an attempt. Both of the task's signals end the wait with CANCELLED. */
function beforeSending<T>(waiting: Promise<T>, { signal, unsent, action }: Task): Promise<T> {
  return orCancelled(orCancelled(waiting, signal, action), unsent, action);
}

/** The deadline of an attempt. A write gets the whole one, because giving up early would leave its outcome unknown. */
function leftMs(
  { clock }: AttemptContext,
  { read, until, deadlineMs }: Timed,
  { timeouts }: Upstream,
): number {
  if (!read) return deadlineMs;
  return Math.max(until - clock(), Math.min(deadlineMs, timeouts.answerMs(MIN_READ_MS)));
}

/**
 * Picks an endpoint and waits out an election: NO_LEADER when none takes place. When no endpoint answers it looks
 * twice, so as not to miss a member that was just restarted, or that stalled for a moment.
 */
async function pickFor(client: AttemptContext, task: Timed, avoid: Upstream | null): Promise<Picked> {
  const freshMs = task.read ? Infinity : FRESH_MS;
  const isHeld = !task.read || task.heldAs !== undefined;
  const startedAt = client.clock();
  let looked = false;
  // A follower that still names a dead leader would accept the write and lose it.
  if (isHeld && (client.leaderLost() || client.held.isBehind([task.signal, task.unsent])))
    return { upstream: await heldUntilLed(client, task), held: true };
  for (;;) {
    try {
      const picking = client.pick({ freshMs, ...(avoid && { avoid }) });
      return { upstream: await beforeSending(picking, task), held: false };
    } catch (error) {
      const failure = asFailure(error);
      const unreachable = NO_ANSWER.has(failure.code);
      if (failure.code !== 'NO_LEADER' && (!unreachable || looked)) throw failure;
      if (failure.code === 'NO_LEADER' && isHeld)
        return { upstream: await heldUntilLed(client, task), held: true };
      if (failure.code === 'NO_LEADER' && client.clock() - startedAt >= ELECTION_MS) throw failure;
      looked = unreachable;
      await waitBefore(client, task, failure, unreachable ? REDIAL_MS : AGAIN_PAUSE_MS);
    }
  }
}

/** The endpoint to send a write to, as soon as the cluster has a leader. Fails with CANCELLED, or WRITE_DROPPED when none answers. */
function heldUntilLed(
  client: AttemptContext,
  { action, heldAs = action, signal, unsent, call }: Timed,
): Promise<Upstream> {
  const untilLed = async (held: AbortSignal) => {
    const startedAt = client.clock();
    for (;;) {
      const isElection = client.clock() - startedAt < ELECTION_MS;
      await pause(isElection ? AGAIN_PAUSE_MS : LEADERLESS_PAUSE_MS, held);
      if (held.aborted) throw new Failure('CANCELLED', { action });
      // After this time the members have noticed a dead leader themselves.
      if (client.clock() - startedAt < LEADER_LOST_MS && client.leaderLost()) continue;
      try {
        const upstream = await orCancelled(client.pick({ freshMs: FRESH_MS }), held, action);
        // A learner that is left alone answers, and would refuse the write.
        if (!upstream.isLearner || !client.leaderLost()) return upstream;
      } catch (error) {
        const failure = asFailure(error);
        if (NO_ANSWER.has(failure.code)) throw new Failure('WRITE_DROPPED', {}, { cause: failure });
        if (failure.code !== 'NO_LEADER') throw failure;
      }
    }
  };
  return client.held.hold(call, heldAs, [signal, unsent], untilLed);
}

/** Pauses before another attempt; fails with `failure` when too little time is left for one. */
async function waitBefore(
  { clock, retries }: AttemptContext,
  task: Timed,
  failure: Failure,
  waitMs: number,
): Promise<void> {
  const { until, action, signal } = task;
  if (signal?.aborted || clock() + waitMs >= until) throw failure;
  retries.again(action, failure);
  await beforeSending(pause(waitMs, signal), task);
}

function closedByApp({ endpoint }: Upstream): Failure {
  return new Failure('CONNECTION_CLOSED', { endpoint });
}

function outcomeUnknown(failure: Failure, endpoint: string, action: string): Failure {
  const because = [...partsOf(failure)];
  return new Failure('OUTCOME_UNKNOWN', { endpoint, action, because }, { cause: failure });
}
