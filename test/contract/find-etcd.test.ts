import { chmod, chown, mkdir, mkdtemp, readdir, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { findEtcd } from '../../scripts/steps/etcd.mjs';

let folder = '';
beforeEach(async () => void (folder = await realpath(await mkdtemp(join(tmpdir(), 'quorate-find-')))));
afterEach(() => rm(folder, { recursive: true }));

async function file(name: string, text: string): Promise<string> {
  const path = join(folder, name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text, { mode: 0o755 });
  return path;
}
const etcd = (place: string, version: string) =>
  file(`${place}/etcd`, `#!/bin/sh\necho 'etcd Version: ${version}'\n`);

/** As `npm start` does it, with the folders of these programs on PATH. */
const find = (...onPath: string[]) =>
  findEtcd(resolve('.'), { QUORATE_DATA: join(folder, 'data'), PATH: onPath.map(dirname).join(delimiter) });

it('the etcd in the settings comes first, then the newest download, then PATH', async () => {
  const onPath = await etcd('bin', '3.7.0');
  expect(await find(onPath)).toEqual({ path: onPath, version: '3.7.0' });
  await etcd('data/etcd/3.5.33', '3.5.33');
  await etcd('data/etcd/3.6.14', '3.6.14');
  expect(await find(onPath)).toMatchObject({ version: '3.6.14' });
  await file('data/settings.json', JSON.stringify({ etcdPath: dirname(await etcd('mine', '3.4.0')) }));
  expect(await find(onPath)).toMatchObject({ version: '3.4.0' });
});

it.each(['3.4.0', '3.10.1', '4.0.0'])(
  'an etcd that fails or is too old is skipped for %s',
  async (version) => {
    const unusable = [await file('broken/etcd', '#!/bin/sh\nexit 1\n'), await etcd('old', '3.3.27')];
    expect(await find(...unusable)).toBeNull();
    expect(await find(...unusable, await etcd('new', version))).toMatchObject({ version });
  },
);

it('damaged settings stay in place, so that the window can report them', async () => {
  await file('data/settings.json', '{');
  expect(await find()).toBeNull();
  expect(await readdir(join(folder, 'data'))).toEqual(['settings.json']);
});

// Only root can give a file to another user.
it.runIf(process.getuid?.() === 0)(
  'an etcd that another user has planted or chosen does not run',
  async () => {
    const planted = await etcd('release', '3.6.14');
    const settings = await file(
      'data/settings.json',
      JSON.stringify({ etcdPath: await etcd('theirs', '3.6.14') }),
    );
    await chmod(folder, 0o1777);
    for (const path of [dirname(planted), settings]) await chown(path, 65_534, 65_534);
    expect(await find(planted)).toBeNull();
  },
);
