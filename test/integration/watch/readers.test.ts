import { existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultOptions, type EventFilter, type WatchFrom, type WatchOptions } from '@shared/contract/watch';
import { type AlertRule, keyChanges, noCondition } from '@shared/contract/watch-rules';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { EventLoopYielder } from '../../../src-main/base/scheduling/slices';
import { processStart } from '../../../src-main/base/programs/process-start';
import { compact, deleteRange, put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { rowOf } from '../../../src-main/watch/log/rows';
import type { LoggedWatch } from '../../../src-main/watch/logged-watch';
import { createFile } from '../../../src-main/watch/readers/new-file';
import { sessionSource } from '../../../src-main/watch/session-feed';
import { Watches } from '../../../src-main/watch/watches';
import { startCluster } from '../../support/etcd/etcd';
import { until } from '../../support/until';

const parts = new DisposableStore();
let client: EtcdClient;
let watches: Watches;
let folder: string;

beforeAll(async () => {
  const cluster = parts.add(await startCluster({ size: 1 }));
  folder = cluster.data;
  client = parts.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
  watches = parts.add(
    new Watches({ source: () => sessionSource(client, silentLog), recorder: { record: () => undefined } }),
  );
});
afterAll(() => parts.dispose());

const filter: EventFilter = { search: new Uint8Array(0), within: 'any', changes: [...keyChanges] };
const rule: AlertRule = {
  name: 'a',
  changes: [...keyChanges],
  condition: noCondition,
  quietSeconds: 600,
  notifies: false,
  sounds: false,
  command: '',
};
const write = (key: string, value: string | Buffer = '') =>
  put(client, { key: Buffer.from(key), value: Buffer.from(value) });
const rowsOf = ({ log }: LoggedWatch) => [...log.span(log.first, log.end)].map((entry) => rowOf(0, entry));
const received = (watch: LoggedWatch, count: number) =>
  until(`${count} events`, () => watch.info.received === count);
const eventsIn = (path: string) =>
  readFileSync(path, 'utf8')
    .trimEnd()
    .split('\n')
    .filter((line) => !line.includes('"marker"'))
    .map((line): unknown => JSON.parse(line));

async function watchOn(prefix: string, options: Partial<WatchOptions> = {}, from: WatchFrom = null) {
  const range = { kind: 'prefix', key: Buffer.from(prefix) } as const;
  return watches.get(
    await watches.start({ kind: 'local', cluster: prefix }, range, from, undefined, {
      ...defaultOptions,
      ...options,
    }),
  );
}

/** A real file on a disk that calls `after` at the end of each write. */
async function fileWith(after: () => Promise<void>) {
  const { path, handle } = await createFile(folder);
  const appendFile = (data: string | Uint8Array) => handle.appendFile(data).then(after);
  return {
    path,
    handle: {
      appendFile,
      truncate: handle.truncate.bind(handle),
      stat: handle.stat.bind(handle),
      close: () => handle.close(),
    },
  };
}

it('a watch goes back in time as far as is known and not compacted, and says how far', async () => {
  await write('seen');
  await write('time/1');
  const { header } = await write('time/2');
  const known = await watchOn('time/', {}, { minutes: 10 });
  await received(known, 2);
  expect(rowsOf(known)[0]).toMatchObject({ marker: { reach: 'unknown' } });
  expect(rowsOf(await watchOn('time/', {}, { minutes: 0 }))[0]).toMatchObject({ marker: { reach: 'whole' } });
  await compact(client, { revision: header?.revision ?? 0n });
  const rest = await watchOn('time/', {}, { minutes: 10 });
  await received(rest, 1);
  expect(rowsOf(rest)[0]).toMatchObject({ marker: { reach: 'compacted' } });
});

it('etcd sends only the types and previous values that a watch asks for', async () => {
  const puts = await watchOn('type', { types: 'put', withPrevious: false });
  const deletes = await watchOn('type', { types: 'delete' });
  for (const value of ['1', '22']) await write('type', value);
  await deleteRange(client, { key: Buffer.from('type') });
  await write('type');
  await Promise.all([received(puts, 3), received(deletes, 1)]);
  expect(rowsOf(puts).slice(2)).toMatchObject([
    { change: 'modified', previous: null },
    { change: 'created' },
  ]);
  expect(rowsOf(deletes).slice(1)).toMatchObject([{ change: 'deleted', previous: { size: 2 } }]);
  expect(deletes.info.deletions).toBe(1);
});

it('an export has the past and a tee the future of a filter, byte for byte', async () => {
  const watch = await watchOn('file/');
  const only = { ...filter, condition: { ...noCondition, key: '*a' } };
  for (const key of ['file/a', 'file/b']) await write(key, 'é\n');
  await received(watch, 2);
  const [past, future] = [await createFile(folder), await createFile(folder)];
  await watch.files.start({ ...past, purpose: 'export', filter: only });
  await watch.files.start({ ...future, purpose: 'tee', filter: only });
  watch.pause(true);
  for (const key of ['file/a', 'file/b']) await write(key, Buffer.of(255));
  await received(watch, 4);
  await watches.stop(watch.id);
  expect(eventsIn(past.path)).toMatchObject([{ key: 'file/a', value: 'é\n' }]);
  expect(eventsIn(future.path)).toMatchObject([{ value: { base64: '/w==' }, previous: 'é\n' }]);
});

it('a slow disk holds the watch back, and gets every event that leaves memory', async () => {
  const watch = await watchOn('slow/', { budget: 'small' });
  let release: () => void = () => undefined;
  const stuck = new Promise<void>((resolve) => (release = resolve));
  const file = await fileWith(() => stuck);
  await watch.files.start({ ...file, purpose: 'keep', filter });
  const keys = Array.from({ length: 24 }, (_, at) => ({ key: `slow/${at}` }));
  for (const { key } of keys) await write(key, 'x'.repeat(2 ** 20));
  await until('it is held', () => watch.info.phase.kind === 'held');
  expect(watch.info.received).toBeLessThan(keys.length);
  release();
  await until('all are written', () => watch.info.files[0]?.events === keys.length);
  expect(watch.info.dropped).toBe(9);
  expect(eventsIn(file.path)).toMatchObject(keys);
  watch.clear();
  expect(watch.info).toMatchObject({ dropped: 9, droppedAtClear: 9 });
});

it('a full disk ends the file after its last good write, and the watch goes on', async () => {
  const watch = await watchOn('full/');
  let room = 1;
  const full = Object.assign(new Error('full'), { code: 'ENOSPC' });
  const file = await fileWith(() => (room-- > 0 ? Promise.resolve() : Promise.reject(full)));
  await watch.files.start({ ...file, purpose: 'tee', filter });
  await write('full/1');
  await until('one is written', () => room === 0);
  await write('full/2');
  await until('it fails', () => watch.info.files[0]?.failure?.code === 'DISK_FULL');
  await write('full/3');
  await received(watch, 3);
  expect(eventsIn(file.path)).toMatchObject([{ key: 'full/1' }]);
});

it('a large event is written in slices, and a failure among them leaves whole lines', async () => {
  const isDue = vi.spyOn(EventLoopYielder.prototype, 'isDue', 'get').mockReturnValue(true);
  onTestFinished(() => isDue.mockRestore());
  const watch = await watchOn('large/');
  let [writes, room] = [0, Infinity];
  const full = Object.assign(new Error('full'), { code: 'ENOSPC' });
  const file = await fileWith(() => (++writes > room ? Promise.reject(full) : Promise.resolve()));
  await watch.files.start({ ...file, purpose: 'tee', filter });
  const [text, bytes] = [`a${'😀\u0001"'.repeat(80_000)}`, Buffer.alloc(400_001, 0xfe)];
  await write('large/a', text);
  await write('large/a', bytes);
  await until('both are written', () => watch.info.files[0]?.events === 2);
  expect(writes).toBeGreaterThan(10);
  room = writes + 2;
  await write('large/b', text);
  await until('it fails', () => watch.info.files[0]?.failure?.code === 'DISK_FULL');
  expect(eventsIn(file.path)).toMatchObject([
    { value: text },
    { value: { base64: bytes.toString('base64') }, previous: text },
  ]);
});

it.each(['deleted', 'replaced'])(
  'a file that is %s ends at its next write, and all windows hear of it',
  async (how) => {
    const watch = await watchOn(`${how}/`);
    const file = await createFile(folder);
    await watch.files.start({ ...file, purpose: 'tee', filter });
    const alerts = watches.alerts();
    const told: string[] = [];
    parts.add(alerts.onChange(() => told.push(...alerts.value.failedFiles.map(({ path }) => path))));
    rmSync(file.path);
    if (how === 'replaced') writeFileSync(file.path, 'edited');
    await write(`${how}/1`);
    await until('it is told', () => told.includes(file.path));
    expect(watch.info.files).toMatchObject([{ state: 'incomplete', failure: { code: 'FILE_DELETED' } }]);
  },
);

it('a file that is truncated ends, and is not filled with NULs', async () => {
  const watch = await watchOn('truncated/');
  const file = await createFile(folder);
  await watch.files.start({ ...file, purpose: 'tee', filter });
  await write('truncated/1');
  await until('it is written', () => watch.info.files[0]?.events === 1);
  writeFileSync(file.path, '');
  await write('truncated/2');
  await until('it ends', () => watch.info.files[0]?.state === 'incomplete');
  expect(readFileSync(file.path, 'utf8')).toBe('');
});

it('an alert fires once in its quiet period, and its command gets a hostile event as data', async () => {
  const watch = await watchOn('alert/');
  const [out, trap] = [join(folder, 'out'), join(folder, 'trap')];
  const hostile = `$(touch ${trap})"; touch ${trap}; '`;
  watch.alerts.set('a', { ...rule, command: `(echo "$QUORATE_KEY"; cat) >> ${out}; exit 3` });
  await write(`alert/${hostile}\0`, hostile);
  await write('alert/second');
  await until('it ran', () =>
    watch.alerts.infos.some(({ matched, commandFailure }) => matched === 2 && commandFailure),
  );
  expect(watch.alerts.infos).toMatchObject([{ fired: 1, commandFailure: { code: 3 } }]);
  expect(readFileSync(out, 'utf8')).toBe(`alert/${hostile}\\x00\n${hostile}`);
  expect(existsSync(trap)).toBe(false);
});

it('an alert runs its command in the home folder, without the programs that npm put on PATH', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('HOME', folder);
  vi.stubEnv('npm_execpath', '/usr/bin/npm');
  vi.stubEnv('PATH', '/app/node_modules/.bin:/usr/bin:/bin');
  const watch = await watchOn('home');
  watch.alerts.set('a', { ...rule, command: 'echo "$(pwd -P) $PATH [$npm_execpath]"; exit 3' });
  await write('home');
  const failure = await until('it ran', () => watch.alerts.infos[0]?.commandFailure);
  expect(failure).toMatchObject({ detail: `${realpathSync(folder)} /usr/bin:/bin []` });
});

it('an alert runs one command at a time, which ends with its watch', async () => {
  const watch = await watchOn('hang');
  const out = join(folder, 'pid');
  watch.alerts.set('a', { ...rule, quietSeconds: 0, command: `echo $$ >> ${out}; exec sleep 600` });
  await Promise.all([write('hang'), write('hang')]);
  await until('one is skipped', () => watch.alerts.infos[0]?.commandsSkipped === 1);
  const pid = await until('it runs', () => (existsSync(out) && Number(readFileSync(out, 'utf8'))) || null);
  await watches.stop(watch.id);
  expect(() => process.kill(pid, 0)).toThrow('ESRCH');
});

it('a child that a command leaves in the background ends with its watch', async () => {
  const watch = await watchOn('background');
  const out = join(folder, 'background');
  const command = `sh -c 'while kill -0 $0; do :; done; echo $$ > ${out}; exec sleep 600' $$ >/dev/null 2>&1 &`;
  watch.alerts.set('a', { ...rule, command });
  await write('background');
  const pid = await until('it runs', () => (existsSync(out) && Number(readFileSync(out, 'utf8'))) || null);
  await watches.stop(watch.id);
  await until('it has ended', async () => (await processStart(pid)) === null);
});

it('an alert counts one gap of its watch for each quiet period', async () => {
  const watch = await watchOn('gap/');
  watch.alerts.set('a', rule);
  await write('gap/1');
  await expect.poll(() => watch.alerts.infos).toMatchObject([{ fired: 1, gaps: 0 }]);
  const skip = () => watch.log.mark({ kind: 'missed', from: '1', to: '2' }, Date.now());
  skip();
  skip();
  await write('gap/2');
  await expect.poll(() => watch.alerts.infos).toMatchObject([{ matched: 2, gaps: 1 }]);
  watch.alerts.set('a', rule);
  skip();
  await write('gap/3');
  await expect.poll(() => watch.alerts.infos).toMatchObject([{ matched: 3, gaps: 2 }]);
});
