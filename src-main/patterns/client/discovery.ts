import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import type { ClientContext } from './context';
import { createKey, inSessions } from './session';

const HOST = '127.0.0.1';
/** A consumer sends a request so often, and waits this long for the answer. Milliseconds. */
const [EVERY_MS, MAX_WAIT_MS] = [250, 1000];

/** Serves at a port of its own, and registers its address as etcd's gRPC naming does. */
export async function instance(context: ClientContext): Promise<never> {
  const { name, formerKey } = context.order;
  let answered = 0;
  const server = createServer((socket) => {
    socket.on('error', () => undefined).end(name, () => socket.destroy());
    context.believe({ answered: ++answered });
  });
  const listen = (port: number) => once(server.listen(port, HOST), 'listening');
  await listen(portOf(formerKey ?? '') ?? 0).catch(() => listen(0));
  const address = `${HOST}:${(server.address() as AddressInfo).port}`;
  return inSessions(context, async (session) => {
    const key = await createKey(
      context,
      session,
      address,
      JSON.stringify({ Op: 0, Addr: address, Metadata: { name } }),
    );
    if (!key) return;
    context.believe({ phase: 'registered' });
    context.report({ kind: 'registers', client: name });
    await context.until(key.isLost, session.lost);
    context.believe({ phase: 'connecting', key: null });
  });
}

/** Sends requests to the instances that it knows, in turn, and repeats none that fails. */
export function consumer(context: ClientContext): void {
  const { mirror, order } = context;
  const counts = { answered: 0, failed: 0 };
  let ports: readonly number[] = [];
  let turn = 0;
  mirror.onChange(() => {
    ports = [...mirror.keys.keys()].flatMap((key) => portOf(key.slice(order.prefix.length)) ?? []);
    if (mirror.revision !== null)
      context.believe({ phase: 'watching', isInTouch: mirror.isLive, known: ports.length });
  });
  const request = async () => {
    // It begins once it has found the service.
    if (turn === 0 && ports.length === 0) return;
    const port = ports[turn++ % ports.length];
    const isAnswered = port !== undefined && (await answers(port));
    counts[isAnswered ? 'answered' : 'failed']++;
    context.believe(counts);
  };
  setInterval(() => void request(), EVERY_MS);
}

/** Anybody who can write to the cluster can register an address, so a consumer calls only this machine, and sends no data. */
function portOf(address: string): number | null {
  const port = Number(/^127\.0\.0\.1:(\d+)$/.exec(address)?.[1]);
  return port > 0 && port < 65_536 ? port : null;
}

function answers(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: HOST, port, timeout: MAX_WAIT_MS });
    for (const event of ['data', 'timeout', 'error']) socket.on(event, () => socket.destroy());
    socket.on('close', () => resolve(socket.bytesRead > 0));
  });
}
