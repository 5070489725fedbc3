import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { openDataFolder } from '../base/files/data-folder';
import { isOfAnotherUser } from '../base/files/owner';
import { findEtcds } from './find';
import { Prober } from './probe';

vi.mock('../base/files/owner', { spy: true });

let root: string;
beforeEach(async () => void (root = await mkdtemp(join(tmpdir(), 'quorate-find-'))));
afterEach(async () => {
  vi.mocked(isOfAnotherUser).mockReset();
  await rm(root, { recursive: true });
});

async function plant(): Promise<void> {
  await mkdir(join(root, 'data', 'etcd', '3.6.99'), { recursive: true });
  await writeFile(join(root, 'data', 'etcd', '3.6.99', 'etcd'), '#!/bin/sh\n');
}

/** How many programs a search of the data folder runs. */
async function programsRun(): Promise<number> {
  const run = vi.fn(() => Promise.resolve('etcd Version: 3.6.99\n'));
  const prober = new Prober({ run, environment: {}, target: null, signal: new AbortController().signal });
  await findEtcds({ etcdPaths: [], folder: join(root, 'data', 'etcd'), searchPath: '', suffix: '' }, prober);
  return run.mock.calls.length;
}

it.each(['data', 'data/etcd', 'data/etcd/3.6.99', 'data/etcd/3.6.99/etcd'])(
  'no etcd runs when %s belongs to another user',
  async (part) => {
    await plant();
    expect(await programsRun()).toBe(1);
    vi.mocked(isOfAnotherUser).mockImplementation((path) => Promise.resolve(path === join(root, part)));
    expect(await programsRun()).toBe(0);
  },
);

it('a data folder is refused when another user has put something into it', async () => {
  await plant();
  const planted = join(root, 'data', 'etcd');
  vi.mocked(isOfAnotherUser).mockImplementation((path) => Promise.resolve(path === planted));
  await expect(openDataFolder(join(root, 'data'), 'serve')).rejects.toMatchObject({
    value: { code: 'DATA_FOLDER_NOT_YOURS', data: { path: planted } },
  });
});

it('no etcd runs from a folder that has taken the place of the data folder', async () => {
  const folder = await openDataFolder(join(root, 'data'), 'serve');
  onTestFinished(() => folder.dispose());
  await rename(folder.path, join(root, 'moved'));
  await plant();
  expect(await programsRun()).toBe(0);
});
