import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { NodeRecord } from '../record/record';
import { SnapshotTool } from './snapshot-tool';

it.each([
  ['no space left on device', 'DISK_FULL'],
  ['snapshot missing hash', 'SNAPSHOT_UNUSABLE'],
])('a restore that ends with “%s” fails with %s', async (said, code) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-tool-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'etcdutl');
  await writeFile(path, `#!/bin/sh\n[ "$3" = --help ] && exit\necho 'Error: ${said}' >&2\nexit 1\n`, {
    mode: 0o700,
  });
  const tool = new SnapshotTool({ path, executable: path, version: '3.6.14' });
  const node = { name: 'n1', peerPort: 2380 } as NodeRecord;
  await expect(
    tool.restore(path, { node, token: 't', dataFolder: folder, behind: 0n }),
  ).rejects.toMatchObject({ code });
});
