import { execFileSync } from 'node:child_process';
import { TestHome } from '../support/app/home';
import { CLI } from '../support/cli';
import { median, print } from './measure';

const ROUNDS = 31;

/** Measures the command from its start to its end, with three nodes running. The floor is `node -e 0`, run in turns with it. */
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
