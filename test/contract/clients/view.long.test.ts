import { expect, it } from 'vitest';
import { ViewedCluster } from '../../support/clients/viewed-cluster';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { kept } from '../../support/for-test';
import { startCommand } from '../../support/patterns/programs';
import { until } from '../../support/until';

async function opened(...options: Parameters<typeof ViewedCluster.start>) {
  const viewed = await ViewedCluster.start(...options);
  await viewed.open();
  const endpoints = await viewed.endpoints();
  return {
    viewed,
    ofCluster: { cluster: viewed.cluster },
    clients: viewed.engine.clients,
    etcdctl: etcdctlAt(viewed.programs, endpoints),
    startEtcdctl: (...args: string[]) =>
      kept(startCommand([viewed.etcdctl, `--endpoints=${endpoints.join()}`, ...args])),
  };
}

it('slows down and resets one client, and leaves another alone', async () => {
  const { viewed, ofCluster, clients, etcdctl, startEtcdctl } = await opened(1);
  const [, lease = ''] = (await etcdctl('lease', 'grant', '3')).split(' ');
  const renewing = startEtcdctl('lease', 'keep-alive', lease);
  startEtcdctl('watch', 'a');
  const { id: client } = await viewed.client(({ leases }) => leases === 1);
  const other = await viewed.client(({ watches }) => watches === 1);

  await clients.disturb({ ...ofCluster, client, fault: { kind: 'slow', delayMs: 200 } });
  await viewed.client(({ id, fault }) => id === client && fault?.kind === 'slow' && fault.delayMs === 200);
  await clients.restore({ ...ofCluster, client });
  await clients.reset({ ...ofCluster, client });
  await expect
    .poll(() => viewed.details(client))
    .toMatchObject({
      connections: [{ end: null }, { end: { by: 'fault' } }],
      leases: [{ lease: lease.replace(/^0+/, ''), ttl: 3, state: 'renewed' }],
    });
  expect((await viewed.details(other.id))?.connections).toMatchObject([{ end: null }]);

  await renewing.dispose();
  await viewed.client(({ id, endedAt, leases }) => id === client && endedAt !== null && leases === 0);
  await expect(clients.reset({ ...ofCluster, client })).rejects.toMatchObject({ code: 'CLIENT_GONE' });
});

it('lists only the latest of many runs of etcdctl, and pauses, filters and clears their calls', async () => {
  const { viewed, ofCluster, clients, etcdctl } = await opened(1);
  for (let run = 0; run < 10; run++) await etcdctl('put', `/run/${run}`, 'a');
  await expect.poll(() => viewed.state()).toMatchObject({ clients: { length: 3 }, moreEnded: 7 });

  await clients.pause({ ...ofCluster, paused: true });
  await expect(etcdctl('get', '--rev=999', '/late')).rejects.toThrow();
  await expect.poll(async () => (await viewed.state()).log).toEqual({ paused: true, waiting: 1 });
  expect(await viewed.calls()).toHaveLength(10);
  await clients.clear(ofCluster);
  await clients.pause({ ...ofCluster, paused: false });
  expect(await viewed.calls()).toMatchObject([{ method: 'Range', status: 11 }]);
  expect(await viewed.calls({ search: Buffer.from('future revision'), onlyFailed: true })).toHaveLength(1);
});

it('never shows a password or a value', async () => {
  const { viewed, ofCluster, etcdctl } = await opened(1, { security: 'password' });
  const { password } = await viewed.engine.local.password(ofCluster);
  await etcdctl(`--user=root:${password}`, 'put', 'key', 'the-value');
  const [put] = await until('the put is logged', async () => {
    const calls = await viewed.calls({ methods: ['Put'] });
    return calls.length > 0 && calls;
  });
  const rows = await viewed.calls();
  expect(rows.find(({ method }) => method === 'Authenticate')).toMatchObject({ range: null, status: 0 });
  const shown = JSON.stringify([await viewed.state(), await viewed.details(put?.client ?? ''), rows]);
  expect(shown).not.toContain(password);
  expect(shown).not.toContain('the-value');
});

it('shows only the connections and bytes of a client with TLS', async () => {
  const { viewed, startEtcdctl } = await opened(1, { security: 'tls' });
  startEtcdctl('--insecure-skip-tls-verify', 'watch', 'a');
  const client = await viewed.client(({ bytesSent, bytesReceived }) => bytesSent > 0 && bytesReceived > 0);
  expect(client).toMatchObject({ protocols: ['tls'], connections: 1, calls: 0, watches: 0 });
  expect((await viewed.state()).clients).toHaveLength(1);
});

it('refuses a cluster that does not exist, also one that was just deleted', async () => {
  const { viewed, ofCluster } = await opened(1);
  await viewed.engine.local.remove({ ...ofCluster, typedName: 'local' });
  await expect(viewed.state()).rejects.toMatchObject({ code: 'NOT_FOUND' });
});
