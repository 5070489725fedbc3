import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { prefixEnd } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { keysIn } from '../../../src-main/base/bytes/key-run';
import { keyPages } from '../../../src-main/etcd/calls/key-pages';
import { compact, deleteRange, put, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Failure } from '../../../src-main/base/failure';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import type { KeyspaceSource } from '../../../src-main/keys/source/source';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { until } from '../../support/until';

const bytes = (text: string) => Buffer.from(text, 'latin1');
/** Even folders, uneven ones, and bytes that no prefix comes after. */
const names = Array.from({ length: 1200 }, (_, n) => [`/a/${n % 40}/${n}`, `/b/${n ** 3}`, `/\xff\xff${n}`])
  .flat()
  .sort();
const slash = { key: bytes('/'), rangeEnd: prefixEnd(bytes('/')) };
const never = new AbortController().signal;

describe.each(etcdFolders())('a listing on etcd $version', ({ folder, version }) => {
  const hasStream = Number(version.split('.')[1]) >= 7;
  let cluster: TestCluster;
  let client: EtcdClient;
  beforeAll(async () => {
    cluster = await startCluster({ folder, size: 1, flags: ['--max-txn-ops=5000'] });
    client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
    await txn(client, { success: names.map((name) => putOperation({ key: bytes(name) })) });
  });
  afterEach(() => void vi.restoreAllMocks());
  afterAll(async () => {
    client.dispose();
    await cluster.dispose();
  });

  async function listed(range: KeyRange, pageKeys?: number): Promise<string[]> {
    const found: string[] = [];
    const totals = new Set<number>();
    for await (const page of keyPages(client, range, null, never, pageKeys)) {
      if (page.count !== null) totals.add(found.length + page.count);
      for (const key of keysIn(page.runs())) found.push(Buffer.from(key).toString('latin1'));
    }
    expect([...totals]).toEqual([found.length]);
    return found;
  }

  function breakStreams(): void {
    vi.spyOn(client, 'receive').mockImplementation(() => {
      throw new Failure('CANCELLED', { action: 'RangeStream' });
    });
  }

  it('takes a stream where the server has one', async () => {
    const calls = vi.spyOn(client, 'call');
    expect(await listed(slash)).toEqual(names);
    expect(calls).toHaveBeenCalledTimes(hasStream ? 2 : 3);
  });

  it.each([70, 400])(
    'goes on in pages of %i keys when the stream breaks, and stays within its range',
    async (pageKeys) => {
      const receive = client.receive.bind(client);
      vi.spyOn(client, 'receive').mockImplementation(async function* (...asked) {
        for await (const part of receive(...asked)) {
          yield part;
          throw new Failure('CANCELLED', { action: 'RangeStream' });
        }
      });
      expect(await listed(slash, pageKeys)).toEqual(names);
      expect(await listed({ ...slash, rangeEnd: bytes('/b/555') }, pageKeys)).toEqual(
        names.filter((name) => name < '/b/555'),
      );
    },
  );

  it.each([30, 70, 400])(
    'asks for pages of %i keys before their turn, and yields them in order',
    async (pageKeys) => {
      breakStreams();
      const call = client.call.bind(client);
      let [underWay, max] = [0, 0];
      vi.spyOn(client, 'call').mockImplementation(async (...asked) => {
        max = Math.max(max, ++underWay);
        return call(...asked).finally(() => underWay--);
      });
      expect(await listed(slash, pageKeys)).toEqual(names);
      expect([max > 1, max <= 3, underWay]).toEqual([true, true, 0]);
    },
  );

  it('leaves no call under way when it ends before a page that was asked for', async () => {
    breakStreams();
    const call = client.call.bind(client);
    let underWay = 0;
    vi.spyOn(client, 'call').mockImplementation(async (rpc, request, options) => {
      // A page that is asked for before its turn never arrives.
      if (++underWay > 1 && options?.signal) {
        await once(options.signal, 'abort');
        await setImmediate();
      }
      return call(rpc, request, options).finally(() => underWay--);
    });
    const pages = keyPages(client, slash, null, never, 400);
    while (underWay === 0) expect((await pages.next()).done).toBe(false);
    await pages.return();
    expect(underWay).toBe(0);
  });

  it.each([
    ['from the first one on', 1, new Failure('DEADLINE_EXCEEDED', { endpoint: '', afterMs: 60_000 })],
    [
      'after the first one',
      2,
      new Failure('ANSWER_TOO_LARGE', { endpoint: '', action: 'Range', limitMib: 256 }),
    ],
  ])('takes smaller pages when those of long keys do not arrive, %s', async (_, fitting, failure) => {
    breakStreams();
    const call = client.call.bind(client);
    let calls = 0;
    vi.spyOn(client, 'call').mockImplementation((...asked) => {
      const isLarge = Number(Reflect.get(asked[1], 'limit')) > 200;
      return ++calls > fitting && isLarge ? Promise.reject(failure) : call(...asked);
    });
    expect(await listed(slash)).toEqual(names);
  });

  it('of a single key has that key alone', async () => {
    const [key, after] = [bytes('single'), bytes('single\0')];
    await txn(client, { success: [putOperation({ key }), putOperation({ key: after })] });
    onTestFinished(async () => {
      await deleteRange(client, { key, rangeEnd: prefixEnd(key) });
    });
    for (const rangeEnd of [bytes(''), after]) {
      const found = [];
      for await (const page of keyPages(client, { key, rangeEnd }, null, never))
        found.push(...keysIn(page.runs()));
      expect(found.map((one) => Buffer.from(one))).toEqual([key]);
    }
  });

  if (hasStream)
    it('counts the keys of a stream that takes long', async () => {
      const calls = vi.spyOn(client, 'call');
      const totals: (number | null)[] = [];
      let taken = 0;
      for await (const page of keyPages(client, slash, null, never)) {
        totals.push(page.count === null ? null : taken + page.count);
        taken += [...keysIn(page.runs())].length;
        await until('the keys are counted', () => calls.mock.settledResults[1]?.type === 'fulfilled');
      }
      expect(totals.slice(1, 3)).toEqual([names.length, names.length]);
    });

  it('gives the smallest page more time while it arrives, when larger ones are too slow', async () => {
    breakStreams();
    const call = client.call.bind(client);
    const late = new Failure('DEADLINE_EXCEEDED', { endpoint: '', afterMs: 60_000 });
    let calls = 0;
    // The first call only reads the revision.
    vi.spyOn(client, 'call').mockImplementation((rpc, request, options) =>
      calls++ === 0 || options?.extendsDeadline ? call(rpc, request, options) : Promise.reject(late),
    );
    expect(await listed(slash)).toEqual(names);
  });

  it('never reports a count from the middle of a large revision', async () => {
    const many = Array.from({ length: 1000 }, (_, at) => putOperation({ key: bytes(`many/${at}`) }));
    await txn(client, { success: many });
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    onTestFinished(() => keyspace.dispose());
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    const before = keyspace.status.value;
    const told = new Set([`${before.keys} at ${before.revision}`]);
    keyspace.status.onChange(() =>
      told.add(`${keyspace.status.value.keys} at ${keyspace.status.value.revision}`),
    );
    const { header } = await deleteRange(client, {
      key: bytes('many/'),
      rangeEnd: prefixEnd(bytes('many/')),
    });
    await until('the keys are gone', () => keyspace.status.value.keys === before.keys - 1000);
    expect([...told]).toEqual([
      `${before.keys} at ${before.revision}`,
      `${before.keys - 1000} at ${header?.revision}`,
    ]);
  });

  it('starts again by itself when its revision is compacted, and shows no failure', async () => {
    const source = etcdSource(client, silentLog);
    const revisions = new Set<bigint>();
    const pages: KeyspaceSource['pages'] = async function* (...asked) {
      for await (const page of source.pages(...asked)) {
        if (revisions.size === 0) {
          await put(client, { key: bytes('new') });
          await compact(client, { revision: page.revision + 1n });
        }
        revisions.add(page.revision);
        yield page;
      }
    };
    const keyspace = new Keyspace({ ...source, pages }, silentLog);
    onTestFinished(() => keyspace.dispose());
    const phases = new Set<string>();
    keyspace.status.onChange(() => phases.add(keyspace.status.value.phase.kind));
    await until('the keys are live', () => phases.has('live'));
    expect([revisions.size, keyspace.keys.index.size, phases.has('failed')]).toEqual([
      2,
      names.length + 1,
      false,
    ]);
  });
});
