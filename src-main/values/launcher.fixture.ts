import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { onTestFinished } from 'vitest';
import { Launcher } from '../base/programs/launcher';

/** Starts the real helpers. */
export const launcher = new Launcher(resolve('out'));

/** A launcher for one test, whose `values` helper is that script. */
export async function launcherWith(script: string): Promise<Launcher> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-thread-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const own = new Launcher(folder);
  await cp(launcher.script('isolated-worker'), own.script('isolated-worker'));
  await writeFile(own.script('values'), script);
  return own;
}
