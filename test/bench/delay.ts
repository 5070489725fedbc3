import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { App } from '../support/app/app';
import type { TestHome } from '../support/app/home';
import { until } from './measure';

/** The delay of an event loop. Milliseconds. */
export interface Delay {
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

const fileIn = (home: TestHome) => join(home.folder, 'delay.json');

/** The environment that puts the probe for `readDelay` into an app. */
export function delayProbe(home: TestHome): Record<string, string> {
  return {
    NODE_OPTIONS: `--require ${resolve('test/bench/event-loop-delay.cjs')}`,
    QUORATE_BENCH_DELAY: fileIn(home),
  };
}

/** The delay of the engine's event loop since the last call. The first call starts the probe, and its figures mean nothing. */
export async function readDelay(app: App, home: TestHome): Promise<Delay> {
  const file = fileIn(home);
  rmSync(file, { force: true });
  process.kill(app.pid, 'SIGUSR2');
  await until(() => existsSync(file) || null, 5000);
  return JSON.parse(readFileSync(file, 'utf8')) as Delay;
}
