import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { TestHome } from './app/home';
import { processesWith } from './app/leaks';
import { startCli } from './cli';
import type { EtcdFolder } from './etcd/etcd';
import { forTest } from './for-test';
import { until } from './until';

/** A project folder for `quorate run`, which is also its home and its temporary folder. */
export async function project(etcds?: readonly EtcdFolder[]) {
  const home = await forTest(TestHome.make(etcds));
  const { folder } = home;
  const start = (args: readonly string[], env: NodeJS.ProcessEnv = {}, input?: string) =>
    startCli(['run', ...args], { env: { ...home.env(), ...env }, cwd: folder, input });
  /** The folders of throwaway clusters, and the processes that name the project's folder. */
  const leftovers = async () => [
    ...(await readdir(folder)).filter((name) => name.startsWith('quorate-run-')),
    ...processesWith(folder).map(({ command }) => command),
  ];
  return {
    home,
    folder,
    start,
    run: (...args: Parameters<typeof start>) => start(...args).ended,
    write: (name: string, text: string) => writeFile(join(folder, name), text),
    leftovers,
    async expectNothingLeftSoon() {
      await until('nothing is left', async () => (await leftovers()).length === 0).catch(() => undefined);
      expect(await leftovers()).toEqual([]);
    },
    /** A command that leaves a child in a session of its own and one without variables, prints "ready", and waits. */
    spawner: [
      process.execPath,
      '-e',
      `const wait = ['-e', 'setInterval(() => {}, 1000)', process.cwd()];
       child_process.spawn(process.execPath, wait, { detached: true, stdio: 'ignore' });
       child_process.spawn(process.execPath, wait, { env: {}, stdio: 'ignore' });
       console.log('ready');`,
      folder,
    ],
  };
}
