import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create } from '@bufbuild/protobuf';
import type { WatchRange } from '@shared/contract/watch';
import { type AlertRule, noCondition } from '@shared/contract/watch-rules';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { Failure } from '../base/failure';
import { silentLog } from '../base/log';
import { EventSchema } from '../etcd/gen/mvcc_pb';
import type { FeedListener, OpenFeed } from './feed';
import { SavedWatches } from './saved-watches';
import { Watches } from './watches';

const connection = { kind: 'remote', id: 'one' } as const;
const endpoint = 'http://127.0.0.1:2379';
const all = { kind: 'all' } as const;
const rule: AlertRule = {
  name: 'changes',
  changes: ['modified'],
  condition: noCondition,
  quietSeconds: 60,
  notifies: true,
  sounds: false,
  command: '',
};

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'watches-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** The watches of an engine that starts on the folder. A new watch is served at once, and a restored one when the test says so. */
function startEngine({ isThere = true, runsCommands = true, client = { opens: true } } = {}) {
  const feeds: FeedListener[] = [];
  const open: OpenFeed = (_range, revision, listener) => {
    feeds.push(listener);
    if (revision > 0n) setImmediate(() => listener.following(endpoint, revision));
    return { revision: revision - 1n, rest: () => undefined, dispose: () => undefined };
  };
  const watches = new Watches({
    source: () => {
      if (!client.opens) throw new Failure('PASSWORD_MISSING', { user: 'ann' });
      return { open, seenAround: () => null, beginning: () => Promise.resolve(10n) };
    },
    recorder: { record: () => undefined },
    saved: new SavedWatches(folder, silentLog),
    runsCommands,
  });
  onTestFinished(() => watches.dispose());
  watches.restore(() => isThere);
  return { watches, feeds, state: () => watches.state(connection).value };
}

it('watches come back in their order, with their options and alerts, but not what was removed', async () => {
  const { watches } = startEngine();
  const range: WatchRange = { kind: 'range', key: Buffer.of(0x5c, 0xff), rangeEnd: Buffer.of(0) };
  const options = { withPrevious: false, types: 'put', budget: 'small' } as const;
  const first = await watches.start(connection, range, null, undefined, options);
  const second = await watches.start(connection, all, null);
  await watches.stop(await watches.start(connection, all, null));
  for (const alert of ['kept', 'removed']) watches.setAlert(first, alert, rule);
  await watches.removeAlert(first, 'removed');
  await watches.dispose();

  const after = startEngine();
  expect(after.state().watches).toMatchObject([{ id: first, range, options }, { id: second }]);
  expect(after.watches.alerts().value.alerts).toMatchObject([{ id: 'kept', watch: first, rule }]);
});

it('a restored watch claims no revision until a member serves it, and then says where it begins', async () => {
  const id = await startEngine().watches.start(connection, all, null);
  const { watches, feeds } = startEngine();
  const watch = watches.get(id);
  expect(watch.info).toMatchObject({ from: null, phase: { kind: 'resuming' } });
  feeds[0]?.following(endpoint, 42n);
  expect(watch.info.from).toBe('42');
  expect(watch.log.entry(0)?.marker).toEqual({ kind: 'restored', revision: '42', endpoint });
});

it('the watches of a deleted connection are forgotten, but not those of one that could not be read', async () => {
  await startEngine().watches.start(connection, all, null);
  const unread = startEngine({ isThere: false });
  await unread.watches.start({ kind: 'remote', id: 'other' }, all, null);
  await unread.watches.retain(() => false);
  const { watches, state } = startEngine();
  expect(state().watches).toHaveLength(1);
  await watches.retain(() => false);
  expect(startEngine().state().watches).toEqual([]);
});

it('a watch whose connection cannot be opened comes back as refused, and a retry opens it', async () => {
  const id = await startEngine().watches.start(connection, all, null);
  const client = { opens: false };
  const { watches, feeds } = startEngine({ client });
  expect(watches.get(id).info.phase.kind).toBe('failed');
  client.opens = true;
  watches.get(id).retry();
  feeds[0]?.following(endpoint, 42n);
  expect(watches.get(id).info.phase.kind).toBe('live');
});

it('a saved command is kept, but does not run on a host without a shell', async () => {
  const ran = join(folder, 'ran');
  const withCommand = { ...rule, command: `touch "${ran}"` };
  const before = startEngine().watches;
  const id = await before.start(connection, all, null);
  before.setAlert(id, 'a', withCommand);

  const { watches, feeds } = startEngine({ runsCommands: false });
  const event = create(EventSchema, { kv: { key: Buffer.from('k'), version: 2n } });
  for (const fired of [1, 2]) {
    // An edit ends the quiet period.
    watches.setAlert(id, 'a', withCommand);
    feeds[0]?.events([event]);
    await expect.poll(() => watches.alerts().value.alerts).toMatchObject([{ fired, rule: withCommand }]);
  }
  expect(watches.alerts().value.alerts).toMatchObject([{ commandsSkipped: 0 }]);
  expect(existsSync(ran)).toBe(false);
});

it('a watch that cannot be saved works, and the state says why', async () => {
  const [path, newer] = [join(folder, 'watches.json'), '{"version":99}'];
  writeFileSync(path, newer);
  const { watches, state } = startEngine();
  await watches.start(connection, all, null);
  expect(state()).toMatchObject({ watches: [{ phase: { kind: 'live' } }], problem: { code: 'FILE_NEWER' } });
  expect(readFileSync(path, 'utf8')).toBe(newer);
});
