import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withBucket } from '../../etcd/backend/bolt-pages.fixture';
import { databaseOf } from '../data/stored-versions';
import type { NodeRecord } from '../record/record';
import { SnapshotTool } from './snapshot-tool';

/** Restores with a tool that runs `script`, or `help` for its help, into a database with these members. */
async function restore(
  script: string,
  members: readonly string[] = [],
  help = 'echo --data-dir',
): Promise<bigint> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-tool-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'etcdutl');
  await writeFile(path, `#!/bin/sh\n[ "$3" = --help ] && { ${help}; exit; }\n${script}\n`, { mode: 0o700 });
  await mkdir(dirname(databaseOf(folder)), { recursive: true });
  await writeFile(
    databaseOf(folder),
    withBucket(
      'members',
      members.map((id) => [id, Buffer.from('{}')]),
    ),
  );
  const tool = await SnapshotTool.beside({ path, executable: path, version: '3.6.14' });
  const node = { name: 'n1', peerPort: 2380 } as NodeRecord;
  return tool.restore(path, { node, token: 't', dataFolder: folder, behind: 0n });
}

it.each([
  ['no space left on device', 'DISK_FULL'],
  ['snapshot missing hash', 'SNAPSHOT_UNUSABLE'],
])('a restore that ends with “%s” fails with %s', async (said, code) => {
  await expect(restore(`echo 'Error: ${said}' >&2; exit 1`)).rejects.toMatchObject({ code });
});

it('a restore fails when a member of the file is left', async () => {
  await expect(restore('true', ['11'])).resolves.toBe(0n);
  await expect(restore('true', ['11', 'aa'])).rejects.toMatchObject({ code: 'SNAPSHOT_UNUSABLE' });
});

it.each([
  ['echo save a snapshot', 'no-restore'],
  ['exit 1', 'ended'],
])('a tool whose help does “%s” is blamed, and not the snapshot', async (help, kind) => {
  await expect(restore('exit 1', [], help)).rejects.toMatchObject({
    code: 'RESTORE_TOOL_UNUSABLE',
    data: { version: '3.6.14', reason: { kind } },
  });
});
