import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { findPorts } from '../../src-main/local/process/ports';
import { TestRelay } from '../support/test-relay';
import { linkClient } from './link-client';
import { linkSnapshot } from './link-snapshot';
import { median, print } from './measure';

interface Asked {
  readonly p99: number;
  /** Milliseconds. */
  readonly bulk: number;
}

const ROUNDS = 5;
/** As long as the engine works at once while it lists keys. Milliseconds. */
const SLICE_MS = 10;

/**
 * Measures what the relay adds to a link between two nodes: to a message of 200 bytes there and back, to messages while the
 * engine is busy without a pause, to 512 MiB from memory to memory, and to a client and a snapshot of a real etcd. The floor is a direct
 * connection in the same round.
 */
export async function link(): Promise<void> {
  const links = new TestRelay();
  const server = ends('serve');
  try {
    const [listens] = (await once(server, 'message')) as [number];
    const port = await findPorts(20_000, { count: 1, reserved: new Map() });
    await links.open(port, listens);
    const rounds: { direct: Asked; linked: Asked; busy: Asked }[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const [direct, linked] = [await ask(listens), await ask(port)];
      rounds.push({ direct, linked, busy: await whileBusy(() => ask(port)) });
    }
    const of = (figure: (round: (typeof rounds)[number]) => number) => median(rounds.map(figure));
    const floor = of(({ direct }) => direct.p99);
    print({ name: 'link.message.p99', value: of(({ linked }) => linked.p99), unit: 'ms', floor });
    print({ name: 'link.message.p99.busy', value: of(({ busy }) => busy.p99), unit: 'ms', floor });
    print({
      name: 'link.bulk',
      value: of(({ linked }) => linked.bulk),
      unit: 'ms',
      floor: of(({ direct }) => direct.bulk),
    });
    await linkClient(links);
    await linkSnapshot(links);
  } finally {
    server.kill();
    await links.dispose();
  }
}

function ends(...role: readonly string[]): ChildProcess {
  return fork(resolve('test/bench/link-ends.cjs'), role);
}

async function ask(port: number): Promise<Asked> {
  const child = ends('ask', String(port));
  const [{ times, bulk }] = (await once(child, 'message')) as [{ times: number[]; bulk: number }];
  child.kill();
  const sorted = times.sort((a, b) => a - b);
  return { p99: sorted[Math.floor(sorted.length * 0.99)] ?? 0, bulk };
}

/** Keeps this thread's event loop busy until `work` is done. */
async function whileBusy<T>(work: () => Promise<T>): Promise<T> {
  let isDone = false;
  const done = work().finally(() => (isDone = true));
  const slice = () => {
    const end = performance.now() + SLICE_MS;
    while (performance.now() < end);
    if (!isDone) setImmediate(slice);
  };
  slice();
  return done;
}
