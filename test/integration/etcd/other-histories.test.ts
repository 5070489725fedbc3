import { cpSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { losesDeletions } from '@shared/etcd/known-bugs';
import { isFailure } from '../../../src-main/base/failure';
import { silentLog } from '../../../src-main/base/log';
import { compact, deleteRange, getKey, put } from '../../../src-main/etcd/calls/kv';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import type { Event } from '../../../src-main/etcd/gen/mvcc_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import * as edits from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { etcdFolders, twin } from '../../support/etcd/etcd';
import { bytes, clientOf, keysOf, logOf, start, textsOf } from '../../support/etcd/histories';
import { kept } from '../../support/for-test';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';
import { writerOf } from '../../support/keys/writer';

/** For a removal that nobody cancels. */
const unwatched = () => ({ signal: new AbortController().signal, deleted: () => undefined });

describe.each(etcdFolders())('behind one connection, of etcd $version,', ({ folder, version }) => {
  it.each([
    ['two that have the same IDs', twin],
    ['two that have IDs of their own', []],
  ])(
    'different clusters, %s, are told apart, and nothing is written until one is chosen',
    async (_, flags) => {
      const [some, other] = [
        await start({ folder, size: 1, flags }),
        await start({ folder, size: 1, flags }),
      ];
      for (let n = 0; n < 4; n++)
        await put(clientOf([other.node.clientUrl]), { key: bytes(`o${n}`), value: bytes('') });
      const endpoints = [some.node.clientUrl, other.node.clientUrl];
      const client = clientOf(endpoints);
      await expect(put(client, { key: bytes('k'), value: bytes('v') })).rejects.toMatchObject({
        code: 'DIFFERENT_CLUSTERS',
        data: { clusters: endpoints.map((endpoint) => ({ endpoints: [endpoint] })) },
      });
      const keyspace = keysOf(client);
      await until('the keys say so', () => keyspace.status.value.phase.kind === 'failed');
      expect(keyspace.status.value.phase).toMatchObject({
        failure: { code: 'DIFFERENT_CLUSTERS' },
      });
      for (const { node } of [some, other])
        expect(await getKey(clientOf([node.clientUrl]), bytes('k'))).toBeNull();
      client.reconnect({ endpoints: [other.node.clientUrl] });
      await until('the keys are those of the chosen one', () => textsOf(keyspace).join() === 'o0,o1,o2,o3');
      await put(client, { key: bytes('k'), value: bytes('v') });
    },
  );

  it('a watch ends when its endpoints turn out to be different clusters, and goes on in the chosen one', async () => {
    const [some, other] = [await start({ folder, size: 1 }), await start({ folder, size: 1 })];
    const proxy = kept(await TcpProxy.open(other.node.clientPort));
    proxy.cut();
    const client = clientOf([some.node.clientUrl, proxy.url]);
    const { watch } = await logOf(client, 1n);
    proxy.heal();
    await until('it says so', async () => {
      await client.check();
      return watch.info.phase.kind === 'failed';
    });
    expect(watch.info.phase).toMatchObject({ failure: { code: 'DIFFERENT_CLUSTERS' } });
    client.reconnect({ endpoints: [some.node.clientUrl] });
    await until('it goes on', () => watch.info.phase.kind === 'live');
  });

  it('two addresses of one member are one cluster', async () => {
    const { node } = await start({ folder, size: 1 });
    const proxy = kept(await TcpProxy.open(node.clientPort));
    const client = clientOf([node.clientUrl, proxy.url]);
    for (let n = 0; n < 20; n++) await put(client, { key: bytes(`k${n}`), value: bytes('') });
    await node.kill();
    node.start();
    await node.healthy();
    await client.check();
    for (let n = 0; n < 20; n++) await put(client, { key: bytes(`k${n}`), value: bytes('') });
    expect(client.lineage.clusters.value).toBeNull();
  });

  it('a history that went back is noticed: keys are listed anew, and a watch says what it cannot know', async () => {
    const { cluster, node } = await start({ folder, size: 1 });
    const client = clientOf(cluster.endpoints);
    for (let n = 0; n < 20; n++) await put(client, { key: bytes(`old${n}`), value: bytes('') });
    await node.kill('SIGTERM');
    cpSync(node.dataFolder, `${node.dataFolder}.copy`, { recursive: true });
    node.start();
    await node.healthy();
    for (let n = 0; n < 20; n++) await put(client, { key: bytes(`new${n}`), value: bytes('') });
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    expect(keyspace.keys.index.size).toBe(40);
    const draft = kept(keyspace.changesOf(bytes('old1')));
    const { watch, markers, keys } = await logOf(client, 42n);

    await node.kill();
    rmSync(node.dataFolder, { recursive: true });
    cpSync(`${node.dataFolder}.copy`, node.dataFolder, { recursive: true });
    node.start();
    await node.healthy();
    await until('the keys are those of the copy', () => keyspace.keys.index.size === 20);
    await until('the keys are live again', () => keyspace.status.value.phase.kind === 'live');
    expect(keyspace.status.value).toMatchObject({
      revision: '21',
      relisted: { kind: 'other-history', from: '41', to: '21' },
    });
    expect(draft.value).toMatchObject({ kind: 'unknown', revision: '21' });
    await until('the watch says so', () => markers().some(({ kind }) => kind === 'other-history'));
    await until('the watch is live', () => watch.info.phase.kind === 'live');

    await put(client, { key: bytes('after'), value: bytes('') });
    await until('the watch shows what comes', () => keys().includes('after'));
    expect(markers()).toContainEqual({ kind: 'other-history', last: '41', revision: '21' });
    expect(markers()).not.toContainEqual(expect.objectContaining({ kind: 'resumed', complete: true }));
    await until('the keys, too', () => textsOf(keyspace).includes('after'));
  });

  it('another cluster behind the same address is told as such, and nothing of the first one is taken for its own', async () => {
    const [first, second] = [await start({ folder, size: 1 }), await start({ folder, size: 1 })];
    for (const [{ node }, name] of [
      [first, 'a'],
      [second, 'b'],
    ] as const) {
      const direct = clientOf([node.clientUrl]);
      for (let n = 0; n < 3; n++) await put(direct, { key: bytes(`${name}${n}`), value: bytes(name) });
    }
    const proxy = kept(await TcpProxy.open(first.node.clientPort));
    const client = clientOf([proxy.url]);
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    const draft = kept(keyspace.changesOf(bytes('a1')));
    const { watch, markers, keys } = await logOf(client, 5n);

    proxy.redirect(second.node.clientPort);
    await until('the keys are those of the other cluster', () => textsOf(keyspace).join() === 'b0,b1,b2');
    await until('the keys are live again', () => keyspace.status.value.phase.kind === 'live');
    expect(keyspace.status.value).toMatchObject({ revision: '4', relisted: { kind: 'other-cluster' } });
    expect(draft.value).toMatchObject({ kind: 'unknown', revision: '4' });
    await until('the watch is live', () => watch.info.phase.kind === 'live');
    expect(markers()).toContainEqual({ kind: 'other-cluster', last: '4', revision: '4' });
    await put(client, { key: bytes('after'), value: bytes('') });
    await until('the watch shows what comes', () => keys().includes('after'));
    expect(markers()).not.toContainEqual(expect.objectContaining({ kind: 'resumed', complete: true }));
    expect(markers().filter(({ kind }) => kind.startsWith('other'))).toHaveLength(1);
  });

  it('a watch that has left events at etcd is told of another cluster, too', async () => {
    const [first, second] = [await start({ folder, size: 1 }), await start({ folder, size: 1 })];
    const direct = clientOf([second.node.clientUrl]);
    for (let n = 0; n < 3; n++) await put(direct, { key: bytes(`b${n}`), value: bytes('') });
    const proxy = kept(await TcpProxy.open(first.node.clientPort));
    const client = clientOf([proxy.url]);
    const keyspace = keysOf(client);
    const { watch, markers, keys } = await logOf(client, 2n);
    const hold = watch.holdBack();
    await put(client, { key: bytes('a'), value: bytes('') });
    await until('it is held', () => watch.info.phase.kind === 'held');

    proxy.redirect(second.node.clientPort);
    await until('the keys are those of the other cluster', () => textsOf(keyspace).join() === 'b0,b1,b2');
    await hold.dispose();
    await put(client, { key: bytes('after'), value: bytes('') });
    await until('the watch shows what comes', () => keys().includes('after'));
    // With etcd 3.4 the watch first checks its start, and events may come meanwhile.
    await until('the watch says that it goes on', () => markers().some(({ kind }) => kind === 'resumed'));
    expect({ keys: keys(), markers: markers() }).toMatchObject({
      keys: ['a', 'after'],
      markers: [{ kind: 'started' }, { kind: 'other-cluster', revision: '4' }, { complete: false }],
    });
  });

  it('an edit or a new key that began in one cluster is not written to another one behind the same address', async () => {
    const [first, second] = [await start({ folder, size: 1 }), await start({ folder, size: 1 })];
    for (const { node } of [first, second])
      await put(clientOf([node.clientUrl]), { key: bytes('k'), value: bytes('same') });
    const proxy = kept(await TcpProxy.open(first.node.clientPort));
    const client = clientOf([proxy.url]);
    const { current } = await edits.get(client, bytes('k'), null, { log: silentLog });
    if (!current) throw new Error('The key is not there');
    const { createRevision, modRevision, version, clusterId } = current;
    const base = { createRevision, modRevision, version, clusterId };
    const guard = { kind: 'unchanged', ...base } as const;
    const edit = { key: bytes('k'), value: bytes('edited'), lease: { kind: 'keep' }, guard } as const;

    proxy.redirect(second.node.clientPort);
    await until('it is refused', async () => {
      const failure = await edits.put(writerOf(client), edit).catch((error: unknown) => error);
      // Until a new connection leads to the second one.
      if (isFailure(failure) && failure.code === 'ENDPOINT_UNREACHABLE') return false;
      expect(failure).toMatchObject({ code: 'OTHER_CLUSTER', data: { action: 'Txn' } });
      return true;
    });
    await expect(edits.remove(writerOf(client), bytes('k'), guard)).rejects.toMatchObject({
      code: 'OTHER_CLUSTER',
    });
    const created = { ...edit, key: bytes('new'), lease: { kind: 'none' } } as const;
    await expect(
      edits.put(writerOf(client), { ...created, guard: { kind: 'absent', clusterId } }),
    ).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
    expect(await edits.isAt(client, bytes('k'), base)).toBe(false);
    for (const { node } of [first, second])
      expect((await getKey(clientOf([node.clientUrl]), bytes('k')))?.value).toEqual(bytes('same'));
  });

  it('a folder that was counted in one cluster is not deleted in another one behind the same address', async () => {
    const [first, second] = [await start({ folder, size: 1 }), await start({ folder, size: 1 })];
    for (const { node } of [first, second])
      for (const key of ['f/1', 'f/2'])
        await put(clientOf([node.clientUrl]), { key: bytes(key), value: bytes('') });
    const proxy = kept(await TcpProxy.open(first.node.clientPort));
    const client = clientOf([proxy.url]);
    const counted = {
      prefix: bytes('f/'),
      confirmed: await edits.countPrefix(client, { prefix: bytes('f/') }),
    };

    proxy.redirect(second.node.clientPort);
    await until('it is refused', async () => {
      const failure = await edits
        .removePrefix(writerOf(client), counted, counted.confirmed)
        .catch((error: unknown) => error);
      // Until a new connection leads to the second one.
      if (isFailure(failure) && failure.code === 'ENDPOINT_UNREACHABLE') return false;
      expect(failure).toMatchObject({ code: 'OTHER_CLUSTER' });
      return true;
    });
    for (const scope of ['existing', 'all'] as const)
      await expect(
        removeInBatches(writerOf(client), { ...counted, scope }, unwatched()),
      ).rejects.toMatchObject({
        code: 'OTHER_CLUSTER',
      });
    expect((await edits.countPrefix(clientOf([second.node.clientUrl]), counted)).count).toBe(2);
  });

  it('a new key is not written to another cluster that has taken the address since the last answer', async () => {
    const [first, second] = [await start({ folder, size: 1 }), await start({ folder, size: 1 })];
    const proxy = kept(await TcpProxy.open(first.node.clientPort));
    let now = 0;
    const client = kept(new EtcdClient({ endpoints: [proxy.url], log: silentLog, clock: () => now }));
    await put(client, { key: bytes('first'), value: bytes('') });
    proxy.redirect(second.node.clientPort);
    // So long that the member is asked again before anything is written.
    now += 60_000;
    const create = () => put(client, { key: bytes('new'), value: bytes('') });
    await until('it is refused', async () => {
      const failure: unknown = await create().catch((error: unknown) => error);
      if (isFailure(failure) && failure.code === 'ENDPOINT_UNREACHABLE') return false;
      expect(failure).toMatchObject({ code: 'OTHER_CLUSTER' });
      return true;
    });
    expect(await getKey(clientOf([second.node.clientUrl]), bytes('new'))).toBeNull();
    // From then on the other cluster is known, and windows have told their users.
    await create();
  });

  it('an edit is not saved over another value with the same mod revision', async () => {
    const { node } = await start({ folder, size: 1 });
    const client = clientOf([node.clientUrl]);
    for (const value of ['one', 'two']) await put(client, { key: bytes('k'), value: bytes(value) });
    const { current } = await edits.get(client, bytes('k'), null, { log: silentLog });
    const modRevision = current?.modRevision ?? '';
    for (const other of [{ createRevision: modRevision }, { version: '1' }]) {
      const guard = { kind: 'unchanged', modRevision, ...other } as const;
      const edit = { key: bytes('k'), value: bytes('edited'), lease: { kind: 'keep' }, guard } as const;
      expect(await edits.put(writerOf(client), edit)).toMatchObject({
        kind: 'conflict',
        current: { version: '2' },
      });
      expect(await edits.remove(writerOf(client), bytes('k'), guard)).toMatchObject({ kind: 'conflict' });
      expect(await edits.isAt(client, bytes('k'), { modRevision, ...other })).toBe(false);
    }
    const over = (value: string) => ({ kind: 'unchanged', modRevision, value: bytes(value) }) as const;
    const edit = { key: bytes('k'), value: bytes(''), lease: { kind: 'keep' } } as const;
    expect(await edits.put(writerOf(client), { ...edit, guard: over('lost') })).toMatchObject({
      kind: 'conflict',
    });
    expect(await edits.remove(writerOf(client), bytes('k'), over(''))).toMatchObject({ kind: 'conflict' });
    const saved = await edits.put(writerOf(client), { ...edit, guard: over('two') });
    const empty = { ...over(''), modRevision: saved.kind === 'saved' ? saved.revision : '' };
    expect(await edits.remove(writerOf(client), bytes('k'), empty)).toMatchObject({ kind: 'removed' });
  });

  it.each(['compacted again', 'cut off again'])(
    'a deletion at the revision of a compaction is delivered or doubted, although the watch is then %s',
    async (then) => {
      const { cluster, node } = await start({ folder, size: 1 });
      const proxy = kept(await TcpProxy.open(node.clientPort));
      const direct = clientOf(cluster.endpoints);
      await put(direct, { key: bytes('a') });
      await deleteRange(direct, { key: bytes('a') });
      await compact(direct, { revision: 3n, physical: true });
      await put(direct, { key: bytes('b') });
      const told: string[] = [];
      let compacting: unknown;
      const listener = {
        events(events: readonly Event[]) {
          told.push(...events.map(({ kv }) => `event ${kv?.modRevision ?? 0n}`));
          if (then === 'cut off again') proxy.cut();
          else compacting = compact(direct, { revision: 4n });
        },
        uncertain: (revision: bigint) => void told.push(`uncertain ${revision}`),
        gap: () => undefined,
        wentBack: () => undefined,
      };
      const all = { key: bytes('a'), rangeEnd: bytes('z'), startRevision: 3n };
      kept(new WatchSession(clientOf([proxy.url]), all, listener, silentLog));
      await until('the put has come', () => told.includes('event 4'));
      await compacting;
      expect(told).toEqual([losesDeletions(version) ? 'uncertain 3' : 'event 3', 'event 4']);
    },
  );

  it('a deletion at the very revision of a compaction is not missed in silence', async () => {
    const { cluster, node } = await start({ folder, size: 1 });
    const proxy = kept(await TcpProxy.open(node.clientPort));
    const direct = clientOf(cluster.endpoints);
    for (const key of ['a', 'b']) await put(direct, { key: bytes(key), value: bytes('') });
    const client = clientOf([proxy.url]);
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    const { watch, markers, keys } = await logOf(client, 4n);
    proxy.cut();
    await until('the watch is lost', () => watch.info.phase.kind === 'resuming');
    const { header } = await deleteRange(direct, { key: bytes('a') });
    await compact(direct, { revision: header?.revision ?? 0n });
    expect(header?.revision).toBe(4n);
    proxy.heal();
    await until('the watch is back', () => watch.info.phase.kind === 'live');
    await until('the keys are right', () => textsOf(keyspace).join() === 'b');
    if (losesDeletions(version)) {
      expect(markers()).toContainEqual({ kind: 'uncertain', revision: '4' });
      expect(watch.info.gap).toBe('uncertain');
      const resumes = () => markers().filter(({ kind }) => kind === 'resumed').length;
      await until('the log has the resume', () => resumes() === 1);
      proxy.cut();
      proxy.heal();
      await until('the watch resumes again', () => resumes() === 2);
      expect(markers()).not.toContainEqual(expect.objectContaining({ kind: 'resumed', complete: true }));
    } else {
      await until('the deletion came', () => keys().includes('a'));
    }
  });
});
