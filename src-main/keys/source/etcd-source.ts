import type { KeyRange } from '@shared/contract/keys';
import { type Disposable, DisposableStore } from '../../base/lifecycle';
import type { Log } from '../../base/log';
import type { EtcdClient } from '../../etcd/client/client';
import type { WentBack } from '../../etcd/client/lineage';
import type { Event } from '../../etcd/gen/mvcc_pb';
import { Event_EventType } from '../../etcd/gen/mvcc_pb';
import { hexId } from '../../etcd/ids';
import { checkHistory, checkKeys } from '../../etcd/watch/watch-start';
import { GrantsWatch } from '../../etcd/rights/grants-watch';
import { WatchSession } from '../../etcd/watch/watch';
import { fewKeys, keyPages } from '../../etcd/calls/key-pages';
import type { KeyEvent, KeyListener, KeyspaceSource, Missed, OtherHistory } from './source';

/** The keys of a cluster, read through any endpoint that answers. Does not own the client. */
export function etcdSource(client: EtcdClient, log: Log): KeyspaceSource {
  const grants = GrantsWatch.of(client);
  return {
    pages: (range, revision, signal) => keyPages(client, range, revision, signal),
    few: (range, revision, signal) => fewKeys(client, range, revision, signal),
    watch: (range, from, listener) =>
      client.pinnedRevision === null
        ? watchKeys(client, range, from, listener, log)
        : // The past changes only when the cluster gets another history.
          client.lineage.onWentBack((told) => listener.missed(otherHistory(told))),
    onReconnect: (listener) => client.onReconnect(listener),
    onOtherHistory: (listener) => client.lineage.onWentBack((told) => listener(otherHistory(told))),
    clusterId: () => (client.lineage.clusterId === 0n ? undefined : hexId(client.lineage.clusterId)),
    checkHistory: (signal) => checkHistory(client, signal),
    checkKeys: (range, revision, keys, signal) => checkKeys(client, { ...range, revision }, keys, signal),
    onRegranted: (listener) => grants.follow(listener),
    certificateUser: () => client.certificateUser,
    granted: (user) => grants.ask(user).then(({ read }) => read),
  };
}

function watchKeys(
  client: EtcdClient,
  range: KeyRange,
  from: bigint,
  listener: KeyListener,
  log: Log,
): Disposable {
  const store = new DisposableStore();
  // The watch would continue after the gap, but our list must be made again.
  const missed = (why: Missed) => {
    void store.dispose();
    listener.missed(why);
  };
  const session: WatchSession = store.add(
    new WatchSession(
      client,
      { ...range, startRevision: from },
      {
        events: (events) =>
          listener.events(
            events.flatMap(keyEvent),
            (session.revision ?? 0n) >= (events.at(-1)?.kv?.modRevision ?? 0n),
          ),
        gap: ({ compactRevision }) => missed({ kind: 'compacted', revision: compactRevision }),
        uncertain: (revision) => missed({ kind: 'compacted', revision }),
        wentBack: (told) => missed(otherHistory(told)),
        outage: () => missed({ kind: 'outage' }),
      },
      log,
    ),
  );
  store.add(
    session.state.onChange(() => {
      const state = session.state.value;
      if (state.kind === 'open') listener.following(state.behind);
      else if (state.kind === 'connecting') listener.lost(state.failure);
      else listener.failed(state.failure);
    }),
  );
  return store;
}

function otherHistory({ kind, ...told }: WentBack): OtherHistory {
  return { kind: kind === 'earlier' ? 'other-history' : kind, ...told };
}

function keyEvent({ type, kv }: Event): KeyEvent[] {
  if (!kv) return [];
  const kind = type === Event_EventType.PUT ? 'put' : 'delete';
  return [{ kind, key: kv.key, revision: kv.modRevision }];
}
