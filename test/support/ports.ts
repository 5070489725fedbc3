import { createServer, type Server } from 'node:net';

/**
 * Below Linux's ephemeral range (from 32768). A client that keeps dialling a dead port inside that range can get
 * that very port as its own, connect to itself, and keep the server from coming back.
 */
const RANGE = [20_000, 32_000] as const;
/** A slice for each test process, so that a node that is down for a moment still finds its ports free. */
const SLICES = 16;
const SLICE = (RANGE[1] - RANGE[0]) / SLICES;
let slice: Promise<{ first: number; last: number }> | undefined;

/** Holds the first port of a slice until the process ends. Vitest's pool IDs are not unique once it reuses processes. */
async function claimSlice(): Promise<{ first: number; last: number }> {
  for (let port = RANGE[0]; port < RANGE[1]; port += SLICE) {
    const server = await listenAt(port);
    if (!server) continue;
    server.unref();
    return { first: port + 1, last: port + SLICE - 1 };
  }
  throw new Error(`More than ${SLICES} test processes need ports`);
}

/** Recently returned ports, which still look free until their server starts. */
let given: readonly number[] = [];
const REMEMBERED = 100;

/** Finds `count` ports on 127.0.0.1 that are free now. Starts at a random one, so that runs do not collide. */
export async function freePorts(count: number): Promise<number[]> {
  const { first, last } = await (slice ??= claimSlice());
  const found: number[] = [];
  let port = first + Math.floor(Math.random() * (last - first));
  for (let tries = 0; found.length < count && tries < last - first; tries++) {
    port = port >= last ? first : port + 1;
    if (!(await isFree(port)) || given.includes(port)) continue;
    found.push(port);
    given = [...given, port].slice(-REMEMBERED);
  }
  if (found.length < count) throw new Error(`No ${count} free ports between ${first} and ${last}`);
  return found;
}

/** Makes the engine of this test file look for ports where no other file does. */
export async function moveFirstPort(): Promise<void> {
  const [port] = await freePorts(1);
  process.env['QUORATE_FIRST_PORT'] = String(port);
}

/** Whether nobody listens on that port of 127.0.0.1 or holds it otherwise. */
export async function isFree(port: number): Promise<boolean> {
  const server = await listenAt(port);
  if (server) await new Promise((resolve) => server.close(resolve));
  return server !== null;
}

function listenAt(port: number): Promise<Server | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(null));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(server));
  });
}
