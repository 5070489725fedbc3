import { cp, mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { TestHome } from '../support/app/home';
import { forTest } from '../support/for-test';
import { buildPackage, journey, output, scratchFolder, up, withoutDisplay } from './installed';

const folder = await scratchFolder();
const app = join(folder, 'my apps');

beforeAll(async () => {
  const archive = await buildPackage('tar.gz', join(folder, 'dist'));
  await mkdir(app);
  await output('tar', ['-xf', archive, '-C', app, '--strip-components=1']);
});

it('a link to the command of the .tar.gz makes the journey without a display', async () => {
  const home = await forTest(TestHome.make());
  const link = join(home.folder, 'quorate');
  await symlink(join(app, 'quorate'), link);
  expect(await journey(withoutDisplay(home.env()), link)).toContain('the key survived');
});

it('the command of the .tar.gz runs a program with a throwaway cluster', async () => {
  const home = await forTest(TestHome.make());
  const script = 'etcdctl put a b; echo "[$ELECTRON_RUN_AS_NODE]"';
  const options = { env: withoutDisplay(home.env()), cwd: home.folder };
  expect(await output(join(app, 'quorate'), ['run', '--', 'sh', '-c', script], options)).toBe('OK\n[]\n');
});

it('a cluster outlives the mount of an AppImage, and only the copies that nothing runs are deleted', async () => {
  const home = await forTest(TestHome.make());
  const env = withoutDisplay(home.env());
  const copies = join(home.folder, 'cache', 'quorate', 'app');
  // A folder stands in for the mount, which is gone after each run.
  const mount = join(folder, 'mount');
  const mounted = async <T>(build: string, work: (command: string) => Promise<T>) => {
    await cp(app, mount, { recursive: true });
    await cp('packaging/linux/AppRun', join(mount, 'AppRun'));
    await writeFile(join(mount, 'resources', 'app.asar'), build, { flag: 'a' });
    return work(join(mount, 'AppRun')).finally(() => rm(mount, { recursive: true }));
  };
  const quorate = (build: string, ...args: string[]) =>
    mounted(build, (command) => output(command, args, { env }));

  await quorate('first', '--version');
  const [first] = await readdir(copies);
  const etcdctl = await mounted('second', (command) => up(command, env));
  home.closeAtEnd({ close: () => quorate('third', 'down') });
  const [second, ...others] = await readdir(copies);
  expect(others).toEqual([]);
  expect(second).not.toBe(first);

  await quorate('third', 'kill', 'leader');
  expect(await readdir(copies)).toHaveLength(2);
  expect(await readdir(copies)).toContain(second);
  expect(await etcdctl('put', 'greeting', 'hello')).toBe('OK\n');
});
