import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { AT_SOCKETS, socketIn } from '../../src-main/local/process/listening';
import { findPorts } from '../../src-main/local/process/ports';
import { planCluster } from '../support/etcd/etcd';
import { launcher } from '../support/launcher';
import { relaysIn, TestRelay } from '../support/test-relay';
import { cpuMs, residentBytes } from './load';
import { median, print, until } from './measure';

const ROUNDS = 5;
/** How many of each a round has: gets in turn, gets 64 at a time, gets of 1 MiB, and events for 100 watches. */
const LOADS = { latency: 3000, throughput: 15_000, large: 200, events: 50_000 };

interface Cost {
  readonly ms: number;
  readonly relayCpuMs: number;
}

/**
 * Measures what the relay costs a client, while nobody follows it (`closed`) and while somebody does (`open`). The floor of the
 * times is the node's own port. The floor of the relay's CPU time is a connection that it passes on unread, as Quorate's own.
 */
export async function relay(): Promise<void> {
  const cluster = await planCluster({
    size: 1,
    flags: ({ clientPort }) => [`--listen-client-urls=http://127.0.0.1:${clientPort},${AT_SOCKETS.client}`],
  });
  const node = cluster.node('n1');
  const tested = new TestRelay();
  const clients: ChildProcess[] = [];
  const client = (...args: readonly string[]) => {
    const child = fork(resolve('test/bench/relay-client.cjs'), args);
    clients.push(child);
    return child;
  };
  try {
    node.start();
    await cluster.healthy();
    const port = await findPorts(21_000, { count: 1, reserved: new Map() });
    await tested.open(port, socketIn(node.folder, AT_SOCKETS.client) ?? '', 'client');
    const [pid = 0] = relaysIn(tested.folder);
    const [direct, relayed] = [client(new URL(node.clientUrl).port), client(String(port))];
    // The relay knows Quorate's helper by this argument.
    const own = client(String(port), launcher.script('playground'));
    const run = async (child: ChildProcess, load: string, count = 1): Promise<Cost> => {
      const before = cpuMs(pid);
      child.send({ load, count });
      const [ms] = (await once(child, 'message')) as [number];
      return { ms, relayCpuMs: cpuMs(pid) - before };
    };
    for (const child of clients) await run(child, 'prepare');
    for (const [load, count] of Object.entries(LOADS)) {
      const rounds: Record<'direct' | 'unread' | 'closed' | 'open', Cost>[] = [];
      for (let round = 0; round < ROUNDS; round++)
        rounds.push({
          direct: await run(direct, load, count),
          unread: await run(own, load, count),
          closed: await run(relayed, load, count),
          open: await whileFollowed(tested, () => run(relayed, load, count)),
        });
      const each = (way: keyof (typeof rounds)[number], figure: keyof Cost) =>
        (median(rounds.map((costs) => costs[way][figure])) * 1000) / count;
      for (const way of ['closed', 'open'] as const) {
        const name = `relay.${load}.${way}`;
        print({ name, value: each(way, 'ms'), unit: 'µs', floor: each('direct', 'ms') });
        const floor = each('unread', 'relayCpuMs');
        print({ name: `${name}.cpu`, value: each(way, 'relayCpuMs'), unit: 'µs', floor });
      }
    }
    print({
      name: 'relay.memory',
      value: residentBytes(pid),
      unit: 'bytes',
      floor: residentBytes(node.pid ?? 0),
    });
  } finally {
    for (const child of clients) child.kill();
    await tested.dispose();
    await cluster.dispose();
  }
}

/** Fails unless the relay has reported calls. */
async function whileFollowed(tested: TestRelay, work: () => Promise<Cost>): Promise<Cost> {
  let calls: number | null = null;
  const following = tested.followTraffic((report) => (calls = (calls ?? 0) + report.calls.length));
  try {
    await until(() => calls, 10_000);
    const cost = await work();
    await until(() => (calls === 0 ? null : calls), 10_000);
    return cost;
  } finally {
    await following.dispose();
  }
}
