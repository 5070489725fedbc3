import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { SiteView } from '../../../src-main/patterns/sites/site-view';
import { startCluster } from '../../support/etcd/etcd';
import { until } from '../../support/until';

it('a configuration says which of its values and earlier values are secret', async () => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  for (const value of ['hunter1', 'hunter2']) await cluster.etcdctl(['put', 'config/password', value]);
  const credentials = openCredentials({ user: null, tls: null });
  const client = new EtcdClient({ endpoints: cluster.endpoints, credentials, log: silentLog });
  const view = new SiteView(client, { pattern: 'config', prefix: 'config/' }, silentLog);
  onTestFinished(() => [view, client].forEach((each) => each.dispose()));
  await until('it has the latest change', () => view.state.value.history.length > 0);
  expect(view.state.value).toMatchObject({
    entries: [{ value: 'hunter2', masked: '••••••••' }],
    history: [{ keys: [{ before: 'hunter1', maskedBefore: '••••••••', maskedAfter: '••••••••' }] }],
  });
});
