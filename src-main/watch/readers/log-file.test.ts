import { mkdtemp, rm, stat, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create } from '@bufbuild/protobuf';
import { expect, it, onTestFinished, vi } from 'vitest';
import { EventSchema } from '../../etcd/gen/mvcc_pb';
import { asStored } from '../log/decoder';
import { EventLog } from '../log/event-log';
import { LogFile } from './log-file';
import { createFile } from './new-file';

vi.mock('node:fs/promises', { spy: true });

const MIB = 2 ** 20;

it.each([
  [
    'stops before it fills the disk',
    'keep',
    500,
    { state: 'incomplete', failure: { code: 'DISK_NEARLY_FULL' } },
  ],
  ['goes on while the disk has room', 'keep', 5000, { state: 'writing', events: 64 }],
  ['is finished when it is an export, which has an end', 'export', 500, { state: 'done', events: 64 }],
] as const)(
  'a large file %s',
  async (_, purpose, freeMib, end) => {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-test-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    vi.mocked(statfs).mockResolvedValue(Object.assign(await statfs(folder), { bsize: MIB, bavail: freeMib }));
    const log = new EventLog({ events: 100, bytes: 1e9 });
    const kv = { key: Buffer.from('k'), value: Buffer.alloc(MIB, 'v'), version: 1n };
    for (let at = 1n; at <= 64n; at++)
      log.add([create(EventSchema, { kv: { ...kv, modRevision: at, createRevision: at } })], 0);
    const file = new LogFile(
      { log, decoder: asStored, holdBack: vi.fn() },
      {
        ...(await createFile(folder)),
        purpose,
        filter: { search: new Uint8Array(0), within: 'any', changes: ['created'] },
      },
      () => undefined,
    );
    onTestFinished(() => file.dispose());
    await expect.poll(() => file.info, { timeout: 20_000 }).toMatchObject(end);
    expect((await stat(file.info.path)).size).toBe(file.info.bytes);
  },
  30_000,
);
