import { CLIENT_TTL } from '@shared/contract/playground';
import { pause } from '../../base/live';
import { Backoff } from '../../base/scheduling/backoff';
import {
  createdAt,
  deleteOperation,
  type Operation,
  putOperation,
  rangeOperation,
  txn,
} from '../../etcd/calls/kv';
import { grantLease, keepAliveOnce, renewUntilAnswered } from '../../etcd/calls/lease';
import { hexId } from '../../etcd/ids';
import { AdaptiveTimeouts } from '../../etcd/adaptive-timeouts';
import type { ClientContext } from './context';

const RENEW_MS = 1000;
/** A renewal that takes this much longer than a round trip has stalled. Milliseconds. */
const STALL_MS = 300;

/** A lease that is kept alive. */
export interface Session {
  readonly lease: bigint;
  /** Aborts when etcd says that the lease has ended. A client that cannot ask goes on believing in it: that is the lesson. */
  readonly lost: AbortSignal;
}

/** Runs `round` again and again, with a new lease whenever the last one has ended. */
export async function inSessions(
  context: ClientContext,
  round: (session: Session) => Promise<void>,
): Promise<never> {
  let stalledMs = 0;
  const timeouts = new AdaptiveTimeouts();
  const backoff = new Backoff();
  const keepAlive = async (lease: bigint) => {
    const renew = (signal: AbortSignal) => keepAliveOnce(context.etcd, lease, { signal });
    for (let isAlive = true; isAlive;) {
      await pause(RENEW_MS);
      const due = performance.now();
      const { roundTripMs } = timeouts;
      const stalling = setTimeout(() => context.believe({ isInTouch: false }), roundTripMs + STALL_MS);
      isAlive = (await context.retry(() => renewUntilAnswered(renew, RENEW_MS))) !== null;
      clearTimeout(stalling);
      const tookMs = Math.round(performance.now() - due);
      timeouts.heard(tookMs);
      if (tookMs > roundTripMs + STALL_MS) stalledMs += tookMs - roundTripMs;
      context.believe({ isInTouch: true, stalledMs, ...(!isAlive && { lease: null }) });
    }
    context.report({ kind: 'learns', client: context.order.name });
  };
  for (;;) {
    // Each key needs a lease, so this keeps all writes out of another cluster.
    const { clusterId } = context.order;
    const askedAt = performance.now();
    const granted = await context.retry(() => grantLease(context.etcd, { ttl: CLIENT_TTL }, { clusterId }));
    if (!granted) {
      await pause(backoff.next());
      continue;
    }
    timeouts.heard(Math.round(performance.now() - askedAt));
    const ending = new AbortController();
    context.lease = granted.id;
    context.believe({ lease: hexId(granted.id), isInTouch: true });
    void keepAlive(granted.id).then(() => ending.abort());
    while (!ending.signal.aborted) {
      await round({ lease: granted.id, lost: ending.signal });
      await pause(backoff.next());
    }
  }
}

/** A client's key on its lease. Each change is guarded by the key's create revision, so a late one cannot touch a later key. */
export interface OwnKey {
  readonly token: bigint;
  /** As far as the client has heard. */
  readonly isLost: () => boolean;
  /** Asks etcd. */
  readonly exists: () => Promise<boolean>;
  readonly put: (value: string) => Promise<boolean>;
  readonly remove: () => Promise<boolean>;
}

/** Creates the client's key. null, after a short wait, when the lease has ended. */
export async function createKey(
  context: ClientContext,
  { lease, lost }: Session,
  name: string,
  value: string,
): Promise<OwnKey | null> {
  const path = context.order.prefix + name;
  const key = Buffer.from(path);
  const putting = (text: string) => putOperation({ key, value: Buffer.from(text), lease });
  // A key that is there already, from a try whose answer was lost or from before a restart, keeps its create revision.
  const putAndRead = [putting(value), rangeOperation({ key })];
  // The compare is there only for `mayDiverge`.
  const answer = await context.retry(() =>
    txn(context.etcd, { compare: [createdAt(key, 0n)], success: putAndRead, failure: putAndRead }),
  );
  const read = answer?.responses[1]?.response;
  const token = read?.case === 'responseRange' ? read.value.kvs[0]?.createRevision : undefined;
  if (token === undefined) return pause(RENEW_MS, lost).then(() => null);
  context.believe({ key: { name, token: String(token) } });
  const guarded = async (operation: Operation) =>
    (await context.retry(() => txn(context.etcd, { compare: [createdAt(key, token)], success: [operation] })))
      ?.succeeded ?? false;
  return {
    token,
    isLost: () => lost.aborted || context.mirror.hasLost(path, token),
    exists: () => guarded(rangeOperation({ key })),
    put: (text) => guarded(putting(text)),
    remove: () => guarded(deleteOperation({ key })),
  };
}
