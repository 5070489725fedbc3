import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { FOLDER_TAKEN } from '../base/host/exit-codes';
import { Launcher } from '../base/programs/launcher';
import { texts } from '../base/texts';
import { dialHost, type HostConnection } from './dial';
import type { Role } from './protocol';
import { EngineUnavailable } from './unavailable';

/** How often to look for the socket of a host that starts. Milliseconds. */
const LOOK_EVERY_MS = 10;

interface Exit {
  readonly code: number | null;
  readonly said: string;
}

/**
 * Starts the background host, and connects to whichever host serves first. Tries again while the folder is locked, because
 * its holder may be starting or ending. Throws `EngineUnavailable`, at `deadline` at the latest.
 */
export async function startAndDial(
  { dataFolder, build }: { readonly dataFolder: string; readonly build: string },
  role: Role,
  deadline: AbortSignal,
): Promise<HostConnection> {
  let refusal = texts.control.noAnswer(dataFolder);
  while (!deadline.aborted) {
    const host = launch(new Launcher(build), dataFolder);
    try {
      const connection = await dialUntil(dataFolder, role, deadline, () => host.exit() !== null);
      if (connection) return connection;
    } finally {
      host.release();
    }
    const exit = host.exit();
    // With code 0, it has handed over to a window already.
    if (exit === null || exit.code === 0) continue;
    refusal = exit.said || texts.control.ended(dataFolder);
    if (exit.code !== FOLDER_TAKEN) break;
  }
  throw new EngineUnavailable(refusal);
}

async function dialUntil(dataFolder: string, role: Role, deadline: AbortSignal, hasExited: () => boolean) {
  while (!deadline.aborted && !hasExited()) {
    await sleep(LOOK_EVERY_MS);
    const connection = await dialHost(dataFolder, role, deadline);
    if (connection) return connection;
  }
  return null;
}

/** The host waits for its first client for as long as its stdin is open. */
function launch(launcher: Launcher, dataFolder: string) {
  const child = launcher.detached('background', { args: [dataFolder], stdio: ['pipe', 'ignore', 'pipe'] });
  let exit: Exit | null = null;
  Promise.all([child.stderr ? text(child.stderr) : '', once(child, 'exit')]).then(
    ([said]) => (exit = { code: child.exitCode, said: said.trim() }),
    (error: unknown) => (exit = { code: null, said: texts.start.failed(String(error)) }),
  );
  return {
    exit: (): Exit | null => exit,
    release: () => {
      child.stdin?.destroy();
      child.stderr?.destroy();
    },
  };
}
