/** A process that keeps many calls open to an endpoint, for some rounds; both are its arguments. Calls that end cancel others. It prints how many have ended. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';

const [CALLERS, CALLS] = [20, 10];
/** Long requests wait for flow control, so they are still being sent when they end. Bytes. */
const MAX_KEY_LENGTH = 20_000;
let ended = 0;

async function round(endpoint: string): Promise<void> {
  const channel = new EtcdChannel(endpoint, {});
  const open = new Set<AbortController>();
  async function caller(): Promise<void> {
    for (let calls = 0; calls < CALLS; calls++) {
      const call = new AbortController();
      open.add(call);
      const key = Buffer.alloc(1 + ((ended * 7919) % MAX_KEY_LENGTH));
      await channel.unary(KV.method.range, { key }, { signal: call.signal }).catch(() => undefined);
      open.delete(call);
      if (++ended % 7 === 0) for (const other of [...open].slice(0, 3)) other.abort();
      await nextTurn();
    }
  }
  await Promise.all(Array.from({ length: CALLERS }, caller));
  channel.dispose();
}

async function run(endpoint: string, rounds: number): Promise<void> {
  for (let done = 0; done < rounds; done++) await round(endpoint);
  process.stdout.write(String(ended));
}

void run(process.argv[2] ?? '', Number(process.argv[3]));
