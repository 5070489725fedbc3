import { describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { compact, deleteRange, put } from '../../../src-main/etcd/calls/kv';
import { Mirror } from '../../../src-main/etcd/watch/mirror';
import { get } from '../../../src-main/keys/edits';
import { readSubtree, writeSubtree } from '../../../src-main/keys/subtree';
import { sessionSource } from '../../../src-main/watch/session-feed';
import { startSince } from '../../../src-main/watch/since';
import { etcdFolders, twin } from '../../support/etcd/etcd';
import { bytes, clientOf, keysOf, logOf, start, textsOf } from '../../support/etcd/histories';
import { kept } from '../../support/for-test';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';
import { writerOf } from '../../support/keys/writer';

describe.each(etcdFolders())('etcd $version: a restore past the old revision is noticed', ({ folder }) => {
  /** Two histories of one cluster ID that agree up to revision 3. The client reaches the old one. */
  async function histories() {
    const withKeys = async (...keys: string[]) => {
      const { node } = await start({ folder, size: 1, flags: twin });
      const direct = clientOf([node.clientUrl]);
      for (const key of keys) await put(direct, { key: bytes(key), value: bytes('') });
      return node;
    };
    const [old, restored] = await Promise.all([withKeys('a', 'z'), withKeys('a', 'z', 'new1', 'new2')]);
    const proxy = kept(await TcpProxy.open(old.clientPort));
    return { restored, proxy, client: clientOf([proxy.url]) };
  }
  const lost = { key: bytes('lost'), value: bytes('') };
  const everything = { key: bytes('\0'), rangeEnd: bytes('\0') };
  const marker = { kind: 'other-history', last: '4', revision: '5' };

  it.each(['listed', 'put', 'deleted', 'put with another value'])('by a key that was %s', async (how) => {
    const { restored, proxy, client } = await histories();
    if (how === 'listed') await put(client, lost);
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    if (how === 'put') await put(client, lost);
    if (how === 'put with another value') await put(client, { key: bytes('new1'), value: bytes('old') });
    if (how === 'deleted') await deleteRange(client, { key: bytes('a') });
    await until('the tree has the change', () => keyspace.status.value.revision === '4');
    const { markers } = await logOf(client, 5n);

    proxy.cut();
    proxy.heal();
    await until('the watch resumes', () => markers().length > 1);
    expect(markers()).toMatchObject([{ kind: 'started' }, { kind: 'resumed', complete: false }]);

    proxy.redirect(restored.clientPort);
    await until('the tree has the new keys', () => textsOf(keyspace).includes('new2'));
    await until('the keys are live again', () => keyspace.status.value.phase.kind === 'live');
    expect(textsOf(keyspace)).toEqual(['a', 'new1', 'new2', 'z']);
    expect(markers()[2]).toEqual(marker);
  });

  it('by the names of a few keys, when the newest change is the same in both', async () => {
    const { restored, proxy, client } = await histories();
    for (const key of ['lost', 'new2']) await put(client, { key: bytes(key), value: bytes('') });
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    const { markers } = await logOf(client, 6n);
    const open = kept(keyspace.changesOf(bytes('a')));

    proxy.cut();
    proxy.heal();
    await until('the open key hears of it', () => open.value?.kind === 'unknown');
    await put(client, lost);
    await until('the tree has the put', () => keyspace.status.value.revision === '6');
    expect(client.lineage.epoch).toBe(0);

    await put(clientOf([restored.clientUrl]), { key: bytes('z'), value: bytes('') });
    await put(clientOf([restored.clientUrl]), { key: bytes('last'), value: bytes('') });
    await put(client, { key: bytes('last'), value: bytes('') });
    await until('the tree has the last put', () => keyspace.status.value.revision === '7');
    proxy.redirect(restored.clientPort);
    await until('the tree has the new keys', () => textsOf(keyspace).includes('new1'));
    expect(textsOf(keyspace)).toEqual(['a', 'last', 'new1', 'new2', 'z']);
    expect(markers().map(({ kind }) => kind)).toContain('other-history');
  });

  it('by an open key, when only its value differs', async () => {
    const { restored, proxy, client } = await histories();
    await put(client, { key: bytes('new1'), value: bytes('old') });
    await put(client, { key: bytes('new2'), value: bytes('') });
    const { status } = keysOf(client);
    await until('the keys are live', () => status.value.phase.kind === 'live');
    const { markers } = await logOf(client, 6n);
    const read = () => get(client, bytes('new1'), null, { log: silentLog });
    await read();
    await read();

    proxy.redirect(restored.clientPort);
    await until('the watch resumes', () => markers().length > 1);
    expect(client.lineage.epoch).toBe(0);
    await read();
    await until('the watch knows', () => markers().some(({ kind }) => kind === 'other-history'));
    await read();
    expect(client.lineage.epoch).toBe(1);
  });

  it('by a key that is older than its change, when the restored cluster is compacted', async () => {
    const { restored, proxy, client } = await histories();
    const { markers, keys } = await logOf(client, 4n);
    await put(client, { key: bytes('a'), value: bytes('undone') });
    await until('the log has the put', () => keys().includes('a'));
    await compact(clientOf([restored.clientUrl]), { revision: 5n });
    proxy.redirect(restored.clientPort);
    await until('the watch goes on', () => markers().length > 1);
    expect(markers()[1]).toEqual(marker);
  });

  it('by a key whose value is far longer in the restored cluster', async () => {
    const { restored, proxy, client } = await histories();
    const { markers, keys } = await logOf(client, 4n);
    for (const key of ['new1', 'new2']) await put(client, { key: bytes(key), value: bytes('') });
    await put(client, { key: bytes('long'), value: bytes('short') });
    await until('the log has the put', () => keys().includes('long'));
    await put(clientOf([restored.clientUrl]), { key: bytes('long'), value: new Uint8Array(100_000) });
    proxy.redirect(restored.clientPort);
    await until('the watch goes on', () => markers().length > 1);
    expect(markers()[1]).toMatchObject({ kind: 'other-history' });
  });

  it('by an edit of a folder that only adds a key', async () => {
    const { restored, proxy, client } = await histories();
    await put(client, lost);
    const { status } = keysOf(client);
    await until('the keys are live', () => status.value.phase.kind === 'live');
    const prefix = bytes('l');
    const [read] = (await readSubtree(client, prefix, {})) ?? [];
    proxy.redirect(restored.clientPort);
    await until('the tree has noticed', () => client.lineage.epoch === 1);
    const changes = [{ key: bytes('later'), value: bytes(''), modRevision: '0' }];
    const edit = { prefix, changes, clusterId: read?.clusterId, epoch: read?.epoch };
    await expect(writeSubtree(writerOf(client), edit, {})).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
  });

  it('by the tree alone, when the connection signs in again', async () => {
    const { restored, proxy, client } = await histories();
    await put(client, lost);
    const { status } = keysOf(client);
    await until('the keys are live', () => status.value.phase.kind === 'live');
    proxy.redirect(restored.clientPort);
    client.reconnect({});
    await until('they are live again', () => status.value.phase.kind === 'live');
    expect(client.lineage.epoch).toBe(1);
    expect(status.value.relisted?.kind).not.toBe('reloaded');
  });

  it.each(['running', 'held back'])('at another endpoint, by a watch that is %s', async (how) => {
    const { restored, client } = await histories();
    const { watch, markers, keys } = await logOf(client, 4n);
    const hold = how === 'held back' ? watch.holdBack() : null;
    await put(client, lost);
    await until('the log has the put', () => keys().includes('lost'));
    client.reconnect({ endpoints: [restored.clientUrl] });
    await hold?.dispose();
    await until('the watch goes on', () => markers().length > 1);
    expect(markers()[1]).toEqual(marker);
  });

  it.each(['watch', 'site'])(
    'by a watch that is held back, although a new %s reads there first',
    async (what) => {
      const { restored, proxy, client } = await histories();
      const { watch, markers } = await logOf(client, 4n);
      const hold = watch.holdBack();
      await put(client, lost);
      await until('it is held', () => watch.info.phase.kind === 'held');
      proxy.redirect(restored.clientPort);

      if (what === 'watch')
        await logOf(client, await sessionSource(client, silentLog).beginning(everything, null));
      else {
        const site = kept(new Mirror(client, everything, silentLog));
        await until('the site is live', () => site.isLive);
      }
      await put(clientOf([restored.clientUrl]), { key: bytes('new3'), value: bytes('') });
      await until('a change there is seen', () => client.lineage.landmarks[0]?.modRevision === 6n);
      await hold.dispose();
      await until('the watch goes on', () => markers().length > 1);
      expect(markers()[1]).toEqual(marker);
    },
  );

  it('before a watch of the last minutes goes by the times of the old history', async () => {
    const { restored, proxy, client } = await histories();
    const { watch } = await logOf(client, 4n);
    watch.holdBack();
    await put(client, lost);
    await until('it is held', () => watch.info.phase.kind === 'held');
    proxy.redirect(restored.clientPort);
    const since = await startSince(sessionSource(client, silentLog), everything, 5);
    expect(since).toMatchObject({ from: '6', marker: { reach: 'unknown' } });
  });
});
