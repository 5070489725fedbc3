import type { KeyRange } from '@shared/contract/keys';
import type { WatchOptions } from '@shared/contract/watch';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { Failure } from '../base/failure';
import type { Log } from '../base/log';
import { WatchCreateRequest_FilterType as Filter } from '../etcd/gen/watch_pb';
import type { EtcdClient } from '../etcd/client/client';
import { range as readRange } from '../etcd/calls/kv';
import { namingPermitted, withPermitted } from '../etcd/calls/grants';
import { namingOldest } from '../etcd/watch/oldest-revision';
import { WatchSession, type WatchState } from '../etcd/watch/watch';
import { checkHistory } from '../etcd/watch/watch-start';
import type { FeedListener, WatchSource } from './feed';

const filtersFor = { all: [], put: [Filter.NODELETE], delete: [Filter.NOPUT] };

/** Watches through `client`. */
export function sessionSource(client: EtcdClient, log: Log): WatchSource {
  return {
    open: (range, revision, listener, options) =>
      openSession(client, { ...range, ...options }, revision, listener, log),
    seenAround: (at) => client.lineage.times.around(at),
    beginning: (range, from, signal) =>
      namingPermitted(client, range, () => beginning(client, range, from, log, signal)),
  };
}

function openSession(
  client: EtcdClient,
  { key, rangeEnd, withPrevious, types }: KeyRange & WatchOptions,
  startRevision: bigint,
  listener: FeedListener,
  log: Log,
) {
  const store = new DisposableStore();
  const session = store.add(
    new WatchSession(
      client,
      { key, rangeEnd, startRevision, prevKv: withPrevious, filters: filtersFor[types] },
      {
        events: (events) => listener.events(events),
        gap: ({ lostFrom, lostTo }) => listener.missed(lostFrom, lostTo),
        uncertain: (revision) => listener.uncertain(revision),
        outage: () => listener.outage(),
        wentBack: (told) => listener.otherHistory(told),
      },
      log,
    ),
  );
  /** A refusal is told with what is permitted in the range, unless the watch has gone on meanwhile. */
  async function tellFailed(state: WatchState & { readonly kind: 'failed' }): Promise<void> {
    const { code, data } = state.failure;
    const failure = await withPermitted(client, { key, rangeEnd }, new Failure(code, data));
    if (session.state.value === state && !store.disposed) listener.failed(failure.value);
  }
  const covered = () => session.revision ?? startRevision - 1n;
  let served = false;
  store.add(
    session.state.onChange(() => {
      const state = session.state.value;
      const wasServed = served;
      served = state.kind === 'open';
      if (state.kind === 'open') {
        if (!wasServed) listener.following(state.endpoint, covered() + 1n);
        if (wasServed || state.behind !== null) listener.behind(state.behind);
      } else if (state.kind === 'failed') void tellFailed(state);
      else listener.lost(state.failure);
    }),
  );
  let resting: { readonly revision: bigint; readonly histories: Disposable } | null = null;
  return {
    get revision() {
      return resting?.revision ?? covered();
    },
    rest() {
      const histories = client.lineage.onWentBack((told) => {
        resting = { revision: told.to, histories };
        listener.otherHistory(told);
      });
      resting = { revision: covered(), histories };
      void store.dispose();
    },
    dispose() {
      if (session.isAfterOutage) listener.outage();
      void resting?.histories.dispose();
      return store.dispose();
    },
  };
}

/**
 * Reads one key of the range at revision `from`, which costs the server almost nothing. The answer has the current
 * revision. The server refuses a revision that it does not have (any more), and a user who may not read the key. Of a
 * compacted one, the failure has the oldest that a watch may begin at.
 */
async function beginning(
  client: EtcdClient,
  { key }: KeyRange,
  from: bigint | null,
  log: Log,
  signal: AbortSignal | undefined,
): Promise<bigint> {
  await checkHistory(client, signal);
  const options = signal ? { signal } : {};
  const ask = async (revision: bigint) => {
    const { header } = await readRange(client, { key, revision, limit: 1n, keysOnly: true }, options);
    return header?.revision ?? 0n;
  };
  if (from === null) return (await ask(0n)) + 1n;
  try {
    await ask(from);
    return from;
  } catch (error) {
    const future = error instanceof Failure && error.code === 'REVISION_FUTURE';
    // The next revision has no change yet and can be waited for.
    if (future && from === (await ask(0n)) + 1n) return from;
    throw await namingOldest(client, { key, revision: from }, error, log, signal);
  }
}
