import { lstatSync } from 'node:fs';
import { chmod, lstat, mkdir, mkdtemp, readdir, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SnapshotTool } from '../../src-main/local/recovery/snapshot-tool';
import { linkPrograms } from '../../src-main/terminal/programs';
import { findEtcds } from '../../src-main/toolchain/find';
import { Prober } from '../../src-main/toolchain/probe';

// Only root can give a file to another user.
vi.mock('node:fs/promises', { spy: true });

/** A folder like /tmp. It holds etcd's programs, and a folder `release` with the same. */
let shared: string;
const at = (name: string) => join(shared, name);
beforeEach(async () => {
  shared = await realpath(await mkdtemp(join(tmpdir(), 'quorate-shared-')));
  await chmod(shared, 0o1777);
  await mkdir(at('release'));
  for (const folder of [shared, at('release')])
    for (const name of ['etcd', 'etcdctl', 'etcdutl'])
      await writeFile(join(folder, name), '#!/bin/sh\n', { mode: 0o755 });
});
afterEach(() => rm(shared, { recursive: true }));

function giveAway(...names: string[]): void {
  vi.mocked(lstat).mockImplementation((path) => {
    const stats = lstatSync(path);
    if (names.some((name) => at(name) === path)) stats.uid += 1;
    return Promise.resolve(stats);
  });
}

async function find(name: string) {
  const run = vi.fn(() => Promise.resolve('etcd Version: 3.6.99\n'));
  const prober = new Prober({ run, environment: {}, target: null, signal: new AbortController().signal });
  const [found] = await findEtcds(
    { etcdPaths: [at(name)], folder: at('none'), searchPath: '', suffix: '' },
    prober,
  );
  return { ...found, runs: run.mock.calls.length };
}

const PLANTED = { code: 'ETCD_UNUSABLE', data: { reason: { kind: 'planted' } } };

it.each([
  ['etcd', 'etcd'],
  ['release/etcd', 'release'],
  ['link', 'release'],
  ['current/etcd', 'current'],
  ['link', 'current'],
])('%s does not run when %s belongs to another user', async (chosen, planted) => {
  await symlink('release', at('current'));
  await symlink(at('current/etcd'), at('link'));
  giveAway(planted);
  expect(await find(chosen)).toMatchObject({ runs: 0, problem: PLANTED });
});

it('a planted etcd does not run when it is gone just while its owner is checked', async () => {
  vi.mocked(lstat).mockImplementation((path) =>
    path === at('etcd') ? Promise.reject(new Error('ENOENT')) : Promise.resolve(lstatSync(path)),
  );
  expect(await find('etcd')).toMatchObject({ runs: 0, problem: PLANTED });
});

it('an etcd in a folder that is not shared runs, whoever owns it', async () => {
  giveAway('release/etcd', 'release/etcdctl');
  expect(await find('release')).toMatchObject({ runs: 1, problem: null, etcdctl: at('release/etcdctl') });
});

it('tools that another user has put beside an etcd are not used', async () => {
  giveAway('etcdctl', 'etcdutl');
  expect(await find('etcd')).toMatchObject({ problem: null, etcdctl: null, etcdutl: null });
  const tool = SnapshotTool.beside({ path: at('etcd'), executable: at('etcd'), version: '3.6.99' });
  await expect(tool).rejects.toMatchObject({ ...PLANTED, code: 'RESTORE_TOOL_UNUSABLE' });
});

it('a terminal gets no etcdutl that another user has put beside its etcdctl', async () => {
  giveAway('etcdutl');
  expect(await readdir(await linkPrograms(at('bin'), { etcdctl: at('etcdctl') }, null))).toEqual(['etcdctl']);
});
