import { rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { CONTROL_SOCKET, onRequest, PROTOCOL_VERSION, send } from './protocol';
import { Relay } from './relay';

// The relay process of one cluster. It ends when no node lives and no engine is connected.

/** How often it checks its nodes, their logs, and the ports that it could not get. Milliseconds. */
const CHECK_MS = 200;
/** An engine that has not connected by then was killed after it started this process. Milliseconds. */
const FIRST_ENGINE_MS = 10_000;

const [folder = '', address = CONTROL_SOCKET] = process.argv.slice(2);
// A socket's path may have only about 100 bytes, so all paths are relative to the cluster's folder.
process.chdir(folder);
process.umask(0o077);

const relay = new Relay();
const engines = new Set<Socket>();
const server = createServer({ allowHalfOpen: true }, serve);
let awaitsEngineUntil = performance.now() + FIRST_ENGINE_MS;
let reported = '';

rmSync(CONTROL_SOCKET, { force: true });
server.listen(address);
setInterval(() => void check(), CHECK_MS);

function serve(engine: Socket): void {
  awaitsEngineUntil = 0;
  engines.add(engine);
  onRequest(engine, ({ plan, order }) => {
    if (order?.kind === 'drop') relay.drop(order.between);
    void relay.apply(plan).then(() => report(engine, true));
  });
  const leave = () => {
    engines.delete(engine);
    if (engines.size === 0) relay.forgetUnstarted();
    // If the process ends here, the engine sees its connection close only then.
    endIfIdle();
    engine.destroy();
  };
  engine.on('end', leave).on('error', leave);
}

async function check(): Promise<void> {
  await relay.check();
  endIfIdle();
  if (relay.taken.join() !== reported) for (const engine of engines) report(engine, false);
}

function report(engine: Socket, isAnswer: boolean): void {
  reported = relay.taken.join();
  send(engine, {
    version: PROTOCOL_VERSION,
    pid: process.pid,
    isAnswer,
    taken: relay.taken,
    clientFaults: [],
  });
}

function endIfIdle(): void {
  if (engines.size > 0 || relay.hasNodes || performance.now() < awaitsEngineUntil) return;
  // This also deletes the socket's file.
  server.close();
  process.exit(0);
}
