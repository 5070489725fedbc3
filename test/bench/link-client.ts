import { EtcdChannel } from '../../src-main/etcd/client/channel';
import { KV } from '../../src-main/etcd/gen/kv_pb';
import { AT_SOCKETS, socketIn } from '../../src-main/local/process/listening';
import { findPorts } from '../../src-main/local/process/ports';
import { planCluster } from '../support/etcd/etcd';
import { relaysIn, type TestRelay } from '../support/test-relay';
import { residentBytes } from './load';
import { median, print } from './measure';

const CALLS = 2000;
const CONNECTS = 200;
const key = Buffer.from('a');

/**
 * Measures a client's put, get and first call through the relay, to a node that listens at a socket as local nodes do. The floor
 * is the same node's own port. Also prints the relay's memory.
 */
export async function linkClient(relay: TestRelay): Promise<void> {
  const cluster = await planCluster({
    size: 1,
    flags: ({ clientPort }) => [`--listen-client-urls=http://127.0.0.1:${clientPort},${AT_SOCKETS.client}`],
  });
  const node = cluster.node('n1');
  const port = await findPorts(21_000, { count: 1, reserved: new Map() });
  const [direct, relayed] = [new EtcdChannel(node.clientUrl), new EtcdChannel(`http://127.0.0.1:${port}`)];
  const compare = async (name: string, count: number, call: (channel: EtcdChannel) => Promise<unknown>) => {
    const rounds: { value: number; floor: number }[] = [];
    for (let round = 0; round < count; round++)
      rounds.push({ floor: await timed(() => call(direct)), value: await timed(() => call(relayed)) });
    const [value, floor] = [
      median(rounds.map((each) => each.value)),
      median(rounds.map((each) => each.floor)),
    ];
    print({ name: `link.client.${name}`, value, unit: 'ms', floor });
  };
  try {
    node.start();
    await cluster.healthy();
    await relay.open(port, socketIn(node.folder, AT_SOCKETS.client) ?? '', 'client');
    await compare('put', CALLS, (channel) => channel.unary(KV.method.put, { key, value: Buffer.alloc(100) }));
    await compare('get', CALLS, (channel) => channel.unary(KV.method.range, { key }));
    await compare('connect', CONNECTS, ({ endpoint }) => {
      const channel = new EtcdChannel(endpoint);
      return channel.unary(KV.method.range, { key }).finally(() => channel.dispose());
    });
    const [pid = 0] = relaysIn(relay.folder);
    print({
      name: 'link.memory',
      value: residentBytes(pid),
      unit: 'bytes',
      floor: residentBytes(node.pid ?? 0),
    });
  } finally {
    for (const channel of [direct, relayed]) channel.dispose();
    await relay.close(port);
    await cluster.dispose();
  }
}

/** Milliseconds. */
async function timed(call: () => Promise<unknown>): Promise<number> {
  const before = performance.now();
  await call();
  return performance.now() - before;
}
