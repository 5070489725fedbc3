import { Command, Option } from 'commander';
import { expect, it } from 'vitest';
import { candidates } from './complete';

const program = new Command('quorate');
program.command('kill').argument('<node>').option('-n, --name <cluster>').option('--force');
program.command('split').argument('[node...]');
program.command('env').addOption(new Option('--shell <shell>').choices(['sh', 'fish']));
program.command('secret', { hidden: true });

const NAMES: Record<string, readonly string[]> = { node: ['n1', 'n2'], name: ['dev', 'my cluster'] };

it.each([
  [[''], ['kill', 'split', 'env', 'help']],
  [['s'], ['split']],
  [
    ['kill', '--'],
    ['--name', '--force', '--help'],
  ],
  [
    ['kill', ''],
    ['n1', 'n2'],
  ],
  [['kill', 'n1', ''], []],
  [
    ['kill', '--force', '-n', 'dev', ''],
    ['n1', 'n2'],
  ],
  [['kill', '-n', 'd'], ['dev']],
  [
    ['kill', '--name', '='],
    ['dev', 'my cluster'],
  ],
  [['kill', '--name', '=', 'my\\ c'], ['my cluster']],
  [
    ['split', 'n1', 'n'],
    ['n1', 'n2'],
  ],
  [
    ['env', '--shell', ''],
    ['sh', 'fish'],
  ],
])('%j completes to %j', async (typed, words) => {
  const found = await candidates(program, typed, (name) => Promise.resolve(NAMES[name] ?? []));
  expect(found.map(({ word }) => word)).toEqual(words);
});
