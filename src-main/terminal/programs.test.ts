import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { linkPrograms } from './programs';

it('on Windows no batch file stands between the shell and etcdctl', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-programs-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const release = join(folder, 'release');
  expect(
    await linkPrograms(join(folder, 'bin'), { etcdctl: join(release, 'etcdctl.exe') }, null, 'win32'),
  ).toBe(release);
  expect(await readdir(folder)).toEqual([]);
});
