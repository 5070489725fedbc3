import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { status } from '../../src-main/etcd/calls/maintenance';
import { EtcdChannel } from '../../src-main/etcd/client/channel';
import { rulesOf } from '../../src-main/local/links/faults';
import { findPorts, firstPort } from '../../src-main/local/process/ports';
import type { LinkFault } from '../../src-shared/contract/links';
import { scenarioEtcds, planCluster, type TestCluster } from '../support/etcd/etcd';
import { TestRelay } from '../support/test-relay';
import { until } from '../support/until';

/** Where a node listens whose links go through the relay. */
const behind = (peerPort: number) => peerPort - 10_000;
const portOf = (url: string) => Number(new URL(url).port);

describe.each(scenarioEtcds())('the links between nodes of etcd $version', ({ folder }) => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  async function linked(size: number) {
    const links = new TestRelay();
    ends.push(() => links.dispose());
    const cluster = await planCluster({
      folder,
      size,
      flags: ({ peerPort }) => [`--listen-peer-urls=http://127.0.0.1:${behind(peerPort)}`],
    });
    ends.push(() => cluster.dispose());
    const nodes = cluster.nodes.map(({ name, peerUrl }) => ({ name, peerPort: portOf(peerUrl) }));
    for (const { peerPort } of nodes) await links.open(peerPort, behind(peerPort));
    for (const node of cluster.nodes) node.start();
    await cluster.healthy();
    const disturb = (...faults: readonly LinkFault[]) => links.rule(rulesOf(faults, nodes));
    const drop = (one: string, other: string) =>
      links.drop(portOf(cluster.node(one).peerUrl), portOf(cluster.node(other).peerUrl));
    return { cluster, disturb, drop };
  }

  /** Whom each node takes for the leader, by name; null for nobody. */
  async function leaders(cluster: TestCluster): Promise<Readonly<Record<string, string | null>>> {
    const told = await Promise.all(
      cluster.nodes.map(async ({ name, clientUrl }) => {
        const channel = new EtcdChannel(clientUrl, { deadlineMs: 2000 });
        const { header, leader } = await status(channel).finally(() => channel.dispose());
        return { name, id: header?.memberId, leader };
      }),
    );
    const nameOf = (id: bigint) => told.find((each) => each.id === id)?.name ?? null;
    return Object.fromEntries(told.map(({ name, leader }) => [name, nameOf(leader)]));
  }

  const put = (cluster: TestCluster, name: string) =>
    cluster.etcdctl(['put', 'a', 'b', '--command-timeout=1s'], [cluster.node(name).clientUrl]);

  it('a leader that is cut off gives up, the others elect one and take writes, and all are one again after it', async () => {
    const { cluster, disturb } = await linked(3);
    const first = (await leaders(cluster))['n1'] ?? '';
    const others = ['n1', 'n2', 'n3'].filter((name) => name !== first);
    await disturb({ kind: 'cut-off', node: first });
    await expect(put(cluster, first)).rejects.toThrow();
    await until('the others have a leader, and the old one has none', async () => {
      const now = await leaders(cluster);
      return now[first] === null && others.every((name) => others.includes(now[name] ?? ''));
    });
    await put(cluster, others[0] ?? '');
    await disturb();
    await until('all have one leader', async () => new Set(Object.values(await leaders(cluster))).size === 1);
    await put(cluster, first);
  });

  it('a follower that does not hear the leader alone has none, while the rest goes on', async () => {
    const { cluster, disturb } = await linked(3);
    const leader = (await leaders(cluster))['n1'] ?? '';
    const [deaf = '', other = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== leader);
    await disturb({ kind: 'link', from: leader, to: deaf, bothWays: false, trouble: { kind: 'cut' } });
    await until('it has no leader', async () => (await leaders(cluster))[deaf] === null);
    expect(await leaders(cluster)).toEqual({ [leader]: leader, [other]: leader, [deaf]: null });
    await put(cluster, other);
  });

  it(
    'a node whose links flap loses the leader and finds it again, time after time',
    { tags: ['long'] },
    async () => {
      const { cluster, disturb } = await linked(3);
      const leader = (await leaders(cluster))['n1'] ?? '';
      const [node = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== leader);
      await disturb({ kind: 'cut-off', node, flap: { upMs: 2000, downMs: 2500 } });
      for (let time = 0; time < 2; time++) {
        await until('it has no leader', async () => (await leaders(cluster))[node] === null);
        await until('it has one', async () => (await leaders(cluster))[node] !== null);
      }
    },
  );

  it('connections that are dropped come back by themselves', async () => {
    const { cluster, drop } = await linked(2);
    const node = cluster.node('n1');
    const before = node.log().length;
    await drop('n1', 'n2');
    await until('etcd has lost them and has them again', () =>
      /lost TCP streaming connection[^]*established TCP streaming connection/.test(node.log().slice(before)),
    );
    await put(cluster, 'n1');
  });

  it('a link that was too slow for what is written delivers it once it is healed', async () => {
    const { cluster, disturb } = await linked(3);
    const leader = (await leaders(cluster))['n1'] ?? '';
    const [behind = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== leader);
    const trouble = { kind: 'slow', delayMs: 0, jitterMs: 0, bytesPerSecond: 5000 } as const;
    await disturb({ kind: 'link', from: leader, to: behind, bothWays: true, trouble });
    const value = 'v'.repeat(100_000);
    for (const key of ['a', 'b', 'c', 'd', 'e'])
      await cluster.etcdctl(['put', key, value], [cluster.node(leader).clientUrl]);
    await disturb();
    await until('it has the last value', async () => {
      const { clientUrl } = cluster.node(behind);
      return (await cluster.etcdctl(['get', 'e', '--consistency=s'], [clientUrl])).includes(value);
    });
  });

  it.each(['x', '-1', '1.5'])('a stranger who sends %s as a length harms nobody', async (length) => {
    const { cluster } = await linked(2);
    const stranger = connect(portOf(cluster.node('n1').peerUrl), '127.0.0.1');
    stranger.write(`GET / HTTP/1.1\r\nContent-Length: ${length}\r\n\r\n`);
    await once(stranger.resume(), 'close');
    await put(cluster, 'n1');
  });

  it('a slow link makes a write wait for as long, until it is healed', async () => {
    const { cluster, disturb } = await linked(2);
    const delay = (delayMs: number) => {
      const trouble = { kind: 'slow', delayMs, jitterMs: 0, bytesPerSecond: null } as const;
      return disturb({ kind: 'link', from: 'n1', to: 'n2', bothWays: true, trouble });
    };
    await delay(200);
    const before = performance.now();
    await put(cluster, 'n1');
    expect(performance.now() - before).toBeGreaterThanOrEqual(400);
    // No write could succeed if this delay stayed.
    await delay(60_000);
    await disturb();
    await until('a write succeeds', () => put(cluster, 'n1').then(() => true));
  });
});

it('a node that runs gets its links as soon as another program has left its port', async () => {
  const links = new TestRelay();
  const listening = (server: Server) => once(server.listen(0, '127.0.0.1'), 'listening');
  const [stranger, node] = [createServer(), createServer((socket) => socket.end('from the node'))];
  try {
    await Promise.all([listening(stranger), listening(node)]);
    const [port, listens] = [stranger, node].map((server) => (server.address() as AddressInfo).port);
    await links.open(port ?? 0, listens ?? 0);
    await once(stranger.close(), 'close');
    const [heard] = (await until('the port is open', () =>
      once(connect(port ?? 0, '127.0.0.1'), 'data').catch(() => null),
    )) as [Buffer];
    expect(heard.toString()).toBe('from the node');
  } finally {
    node.close();
    await links.dispose();
  }
});

describe('a node that others connect to', () => {
  let links: TestRelay;
  const node = createServer((socket) => socket.pipe(socket).on('error', () => undefined));
  const sockets: Socket[] = [];
  let [port, friend, other]: readonly number[] = [];
  beforeAll(async () => {
    links = new TestRelay();
    await once(node.listen(0, '127.0.0.1'), 'listening');
    const from = await findPorts(firstPort(), { count: 3, reserved: new Map() });
    [port, friend, other] = [from, from + 1, from + 2];
    for (const each of [port, friend, other]) await links.open(each, (node.address() as AddressInfo).port);
  });
  afterAll(async () => {
    for (const socket of sockets) socket.destroy();
    node.close();
    await links.dispose();
  });

  /** Sends a request that names `sender`, and waits until it is answered or the connection is closed. */
  async function ask(sender: number | undefined, socket = connect(port ?? 0, '127.0.0.1')): Promise<Socket> {
    sockets.push(socket);
    socket.on('error', () => undefined).resume();
    const name = sender === undefined ? '' : `X-PeerURLs: http://127.0.0.1:${sender}\r\n`;
    socket.write(`GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n${name}\r\n`);
    await Promise.race([once(socket, 'data'), once(socket, 'close')]);
    return socket;
  }

  it.each(['nobody', 'one node', 'any node'])(
    'stays within reach of the others while somebody holds 250 connections in the name of %s',
    async (name) => {
      const first = await ask(friend);
      for (let at = 0; at < 250; at++)
        await ask({ nobody: undefined, 'one node': other, 'any node': 10_000 + at }[name]);
      expect((await ask(friend)).closed).toBe(false);
      expect((await ask(friend, first)).closed).toBe(false);
    },
  );
});
