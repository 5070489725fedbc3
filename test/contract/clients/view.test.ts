import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { ViewedCluster } from '../../support/clients/viewed-cluster';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { kept } from '../../support/for-test';
import { startCommand } from '../../support/patterns/programs';

it('shows the programs that are connected and their calls, without Quorate, and cuts one off', async () => {
  const viewed = await ViewedCluster.start(1);
  const { engine, cluster } = viewed;
  const endpoints = await viewed.endpoints();
  const watch = kept(
    startCommand([viewed.etcdctl, `--endpoints=${endpoints.join()}`, 'watch', '--prefix', '/a/']),
  );
  const watcher = await viewed.client(({ watches }) => watches === 1);
  expect(watcher).toMatchObject({ members: ['n1'], protocols: ['grpc'], endedAt: null, fault: null });
  expect(watcher.process?.name).toMatch(/^etcdctl/);

  await viewed.open();
  await etcdctlAt(viewed.programs, endpoints)('put', '/a/1', 'value');
  await watch.says(/value/);
  await expect
    .poll(() => viewed.calls({ key: '/a/?' }))
    .toMatchObject([{ method: 'Put', member: 'n1', status: 0 }]);
  expect((await viewed.state()).clients).toHaveLength(2);
  expect((await viewed.details(watcher.id))?.watches.map(({ key }) => toText(key))).toEqual(['/a/']);

  await engine.clients.disturb({ cluster, client: watcher.id, fault: { kind: 'cut' } });
  await viewed.client(({ fault, watches }) => fault?.kind === 'cut' && watches === 0);
  await engine.clients.restore({ cluster, client: watcher.id });
  await viewed.client(({ id, fault, watches }) => id === watcher.id && !fault && watches === 1);
});
