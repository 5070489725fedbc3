import { rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { launcherBeside } from '../../base/programs/launcher';
import { ClientLinks } from './client-links';
import { OpenerFinder } from './opener-finder';
import { CONTROL_SOCKET, onRequest, PROTOCOL_VERSION, send } from './protocol';
import { Relay } from './relay';
import { TrafficServer } from './traffic-server';

// The relay process of one cluster. It ends when no node lives and no engine is connected.

/** How often it checks its nodes, their logs, and the ports that it could not get. Milliseconds. */
const CHECK_MS = 200;
/** How often it forgets old traffic. Milliseconds. */
const FORGET_MS = 10_000;
/** An engine that has not connected by then was killed after it started this process. Milliseconds. */
const FIRST_ENGINE_MS = 10_000;

const [folder = '', address = CONTROL_SOCKET] = process.argv.slice(2);
// A socket's path may have only about 100 bytes, so all paths are relative to the cluster's folder.
process.chdir(folder);
process.umask(0o077);

const finder = new OpenerFinder(launcherBeside(__dirname).script('playground'));
const clients = new ClientLinks(finder.find);
const relay = new Relay(clients);
const traffic = new TrafficServer(clients);
const engines = new Set<Socket>();
const server = createServer({ allowHalfOpen: true }, serve);
let awaitsEngineUntil = performance.now() + FIRST_ENGINE_MS;
let reported = stateText();

rmSync(CONTROL_SOCKET, { force: true });
server.listen(address);
setInterval(() => void check(), CHECK_MS);
setInterval(() => clients.forgetOld(), FORGET_MS);

function serve(engine: Socket): void {
  awaitsEngineUntil = 0;
  engines.add(engine);
  onRequest(engine, ({ plan, order, pid }) => {
    finder.enginePid = pid;
    void Promise.all([order && relay.carryOut(order), relay.apply(plan)]).then(() => report(engine, true));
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
  clients.checkFaults();
  endIfIdle();
  if (stateText() !== reported) for (const engine of engines) report(engine, false);
}

function report(engine: Socket, isAnswer: boolean): void {
  reported = stateText();
  send(engine, {
    version: PROTOCOL_VERSION,
    pid: process.pid,
    isAnswer,
    taken: relay.taken,
    clientFaults: clients.faults,
  });
}

function stateText(): string {
  return JSON.stringify([relay.taken, clients.faults]);
}

function endIfIdle(): void {
  if (engines.size > 0 || relay.hasNodes || performance.now() < awaitsEngineUntil) return;
  traffic.close();
  // This also deletes the socket's file.
  server.close();
  process.exit(0);
}
