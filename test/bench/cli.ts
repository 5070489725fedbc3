import { execFileSync } from 'node:child_process';
import { TestHome } from '../support/app/home';
import { processesWith } from '../support/app/leaks';
import { CLI } from '../support/cli';
import { median, print, until } from './measure';

const [ROUNDS, COLD_ROUNDS] = [31, 7];

/**
 * Measures the command from its start to its end, with three nodes running, and `ls` when it must start its engine.
 * The floor is `node -e 0`, run in turns with it.
 */
export async function cli(): Promise<void> {
  const home = await TestHome.make();
  // With this variable, every start of Node reads certificates first, which would flatter the ratios.
  const env = { ...home.env(), NODE_EXTRA_CA_CERTS: undefined };
  const time = (...args: readonly string[]) => {
    const began = performance.now();
    execFileSync(process.execPath, args, { env });
    return performance.now() - began;
  };
  try {
    const cold = [];
    for (let round = 0; round < COLD_ROUNDS; round++) {
      cold.push({ floor: time('-e', '0'), value: time(CLI, 'ls') });
      await until(() => processesWith(`background.js ${home.data}`).length === 0 || null, 10_000, 50);
    }
    const floor = median(cold.map((round) => round.floor));
    print({ name: 'cli.withEngine', value: median(cold.map(({ value }) => value)), unit: 'ms', floor });
    time(CLI, 'up');
    const rounds = Array.from({ length: ROUNDS }, () => ({
      floor: time('-e', '0'),
      version: time(CLI, '--version'),
      status: time(CLI, 'status'),
    }));
    const medianOf = (name: keyof (typeof rounds)[number]) => median(rounds.map((round) => round[name]));
    for (const name of ['version', 'status'] as const)
      print({ name: `cli.${name}`, value: medianOf(name), unit: 'ms', floor: medianOf('floor') });
  } finally {
    time(CLI, 'down');
    await home.dispose();
  }
}
