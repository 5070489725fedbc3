import { losesDeletions } from '@shared/etcd/known-bugs';
import { describe, expect, it } from 'vitest';
import { compact, deleteRange, put } from '../../../src-main/etcd/calls/kv';
import type { EtcdClient } from '../../../src-main/etcd/links/client';
import { etcdFolders, twin } from '../../support/etcd/etcd';
import { bytes, clientOf, keysOf, logOf, start, textsOf } from '../../support/etcd/histories';
import { startProxy } from '../../support/etcd/proxies';
import { kept } from '../../support/for-test';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

async function putEach(client: EtcdClient, ...keys: string[]): Promise<void> {
  for (const key of keys) await put(client, { key: bytes(key) });
}

describe.each(etcdFolders())('etcd $version: the gRPC proxy resumes a watch by itself', (etcd) => {
  const { folder, version } = etcd;

  async function memberWith(...keys: string[]) {
    const { node } = await start({ folder, size: 1, flags: twin });
    const direct = clientOf([node.clientUrl]);
    await putEach(direct, ...keys);
    return { direct, port: node.clientPort };
  }

  /** A tree and a log that have seen `a`, and then `old` at revision 3. `backend` is the link behind the proxy; `tree` is empty unless it is live. */
  async function proxied() {
    const { direct, port } = await memberWith('a');
    const backend = kept(await TcpProxy.open(port));
    const client = clientOf([`http://${await startProxy(folder, 'grpc-proxy', [backend.url])}`]);
    const keyspace = keysOf(client);
    await until('the keys are live', () => keyspace.status.value.phase.kind === 'live');
    const { markers, keys } = await logOf(client, 3n);
    await putEach(direct, 'old');
    await until('both have the put', () => keys().includes('old') && textsOf(keyspace).includes('old'));
    const tree = () => (keyspace.status.value.phase.kind === 'live' ? textsOf(keyspace) : []);
    return { direct, backend, markers, keys, tree };
  }

  it.each([
    ['has passed the old revision', ['new1', 'new2', 'new3']],
    ['is at the old revision, and so sends nothing', ['new1']],
  ])('in a restored cluster that %s', async (_, written) => {
    const restored = await memberWith('a', ...written);
    const { backend, markers, keys, tree } = await proxied();
    backend.redirect(restored.port);
    await until('the tree has the last new key', () => tree().includes(written.at(-1) ?? ''));
    expect(tree()).toEqual(['a', ...written]);
    expect(markers()).toContainEqual(expect.objectContaining({ kind: 'other-history', last: '3' }));
    expect(keys()).toEqual(['old']);
  });

  it('at a deletion whose revision was compacted meanwhile', async () => {
    const { direct, backend, markers, keys, tree } = await proxied();
    backend.hold();
    await deleteRange(direct, { key: bytes('old') });
    await compact(direct, { revision: 4n, physical: true });
    await putEach(direct, 'after');
    backend.cut();
    backend.heal();
    await until('both have the put', () => keys().includes('after') && tree().includes('after'));
    expect(tree()).toEqual(['a', 'after']);
    const told = markers().filter(({ kind }) => kind === 'uncertain');
    expect(told).toEqual(losesDeletions(version) ? [{ kind: 'uncertain', revision: '4' }] : []);
  });
});
