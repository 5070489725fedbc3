import type { EventFilter, WatchInfo } from '@shared/contract/watch';
import { keyChanges } from '@shared/contract/watch-rules';
import type { DisposableStore } from '../../../src-main/base/lifecycle';
import { clientOver, pageSocket, session } from '../../contract/transports';
import type { Server } from '../../support/app/served-app';
import type { TestCluster } from '../../support/etcd/etcd';
import { TXN_EVENTS } from './stream';

export const everything: EventFilter = { search: new Uint8Array(0), within: 'any', changes: [...keyChanges] };

/** Has a headless host watch all keys of a cluster through a remote connection. */
export async function watchRemotely(
  server: Server,
  { endpoints }: TestCluster,
  parts: DisposableStore,
  name = 'Bench',
) {
  const socket = pageSocket(await session(server.url));
  parts.defer(() => socket.terminate());
  const engine = await clientOver(socket);
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const draft = {
    name,
    colour: 'teal',
    endpoints,
    user: null,
    password: null,
    tls,
    roundTripMs: 2000,
  } as const;
  const { id } = await engine.connections.save({ id: null, draft });
  const connection = { kind: 'remote', id } as const;
  const { watch } = await engine.watch.start({ connection, range: { kind: 'all' }, from: null });
  async function infos(): Promise<WatchInfo[]> {
    for await (const { watches } of await engine.watch.state({ connection })) return watches;
    return [];
  }
  async function info(): Promise<WatchInfo> {
    const [first] = await infos();
    if (!first) throw new Error('The watch is gone.');
    return first;
  }
  return { engine, connection, watch, info, infos };
}

/** How many events `writeStream` has written into a new cluster, by etcd's own count. */
export async function eventsIn(cluster: TestCluster): Promise<number> {
  const answer = await cluster.etcdctl(['get', 'none', '-w', 'json']);
  return (Number(/"revision":(\d+)/.exec(answer)?.[1]) - 1) * TXN_EVENTS;
}
