import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ForeignLogs } from './foreign-logs';
import { postMortem } from './post-mortem';
import { survey } from './survey';

const times = (count: number, chunk: Buffer) => [
  { name: 'etcd.log', chunks: Array<Buffer>(count).fill(chunk) },
];
const thousand = (line: string) => Buffer.from(`${line}\n`.repeat(1000));

it.each([
  ['lines of etcd', times(301, thousand('{"ts":"2026-12-24T10:00:00Z","msg":"a"}'))],
  ['other lines', times(1001, thousand('x'))],
  ['unpacked bytes', times(129, gzipSync(`${'x'.repeat(2 ** 20)}\n`))],
])('too many %s are refused before any line is parsed', async (_what, files) => {
  const take = vi.spyOn(ForeignLogs.prototype, 'take');
  onTestFinished(() => take.mockRestore());
  await expect(postMortem(files)).rejects.toMatchObject({ data: { why: 'too-large' } });
  expect(take.mock.calls.length).toBe(0);
});

it('lines without a year take it from those that have one', async () => {
  const log =
    'Dec 24 10:00:00 db-1 etcd[7]: lost\nDec 24 10:00:01 db-1 etcd[7]: raft2019/12/24 10:00:01 INFO: a';
  expect(new Date(await survey(times(1, Buffer.from(log)))).getFullYear()).toBe(2019);
});
