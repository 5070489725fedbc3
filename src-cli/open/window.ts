import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { exitStatusOf } from '../../src-main/base/programs/exit-status';
import { FOLDER_TAKEN } from '../../src-main/base/host/exit-codes';
import type { Invocation } from '../frame/action';
import { CommandError, COULD_NOT_RUN, FINE } from '../frame/exit';
import { texts } from '../texts/index';

/** The command's exit code, or why the window did not open, with the end of what Electron said. */
export type WindowEnd = { readonly code: number } | { readonly notOpened: string; readonly said?: string };

/** An Electron that fails sooner than this could not open its window (a missing library, no sandbox). Milliseconds. */
const FAILED_START_MS = 10_000;
/** Chromium's complaints about a system without D-Bus, a GPU and the like, which it copes with. */
const CHROMIUM_LOG = /^\[\d+:[\d/.]+:(ERROR|WARNING|INFO):\S+\]/;
/** What a shell reports of a program that it cannot start. */
const NOT_STARTED = 127;
const KEPT_LINES = 20;

/** Runs the desktop app to its end. */
export async function runWindow(
  executable: string,
  args: readonly string[],
  { output, signal }: Invocation,
): Promise<WindowEnd> {
  const start = performance.now();
  // In a group of its own, only the app hears of Ctrl+C, and ends its helpers in order. On Windows the console tells it.
  const detached = process.platform !== 'win32';
  const app = spawn(executable, args, { detached, stdio: ['ignore', 'inherit', 'pipe'] });
  if (detached) signal.addEventListener('abort', () => app.kill('SIGTERM'));
  let said: readonly string[] = [];
  const hear = (line: string) => (said = [...said.slice(-KEPT_LINES), line]);
  createInterface({ input: app.stderr }).on('line', (line) => {
    hear(line);
    if (!CHROMIUM_LOG.test(line) && !output.isJson) output.note(line);
  });
  const code = await new Promise<number>((resolve) => {
    app.once('error', ({ message }) => {
      hear(message);
      resolve(NOT_STARTED);
    });
    app.once('close', (exit, by) => resolve(exitStatusOf(exit, by)));
  });
  if (code === 0) return { code: FINE };
  const last = said.findLast((line) => line !== '' && !CHROMIUM_LOG.test(line)) ?? said.at(-1) ?? '';
  // Whoever has the data folder would refuse a browser host, too.
  const didStart = signal.aborted || code === FOLDER_TAKEN || performance.now() - start > FAILED_START_MS;
  if (!didStart) return { notOpened: texts.open.ended(code, last), said: said.join('\n') };
  // People have seen the app's own words.
  if (!output.isJson) return { code: COULD_NOT_RUN };
  throw new CommandError(code === FOLDER_TAKEN ? 'DATA_FOLDER_LOCKED' : 'UNEXPECTED', last);
}
