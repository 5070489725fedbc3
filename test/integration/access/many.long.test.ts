import { describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { addRole, grantPermission } from '../../../src-main/etcd/calls/roles';
import { addCertificateUser, grantRole } from '../../../src-main/etcd/calls/users';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { openAccess } from '../../support/access';
import { scenarioEtcds, startCluster } from '../../support/etcd/etcd';
import { forTest, kept } from '../../support/for-test';

describe.each(scenarioEtcds())('1,000 users and roles in etcd $version', ({ folder }) => {
  it("are read once, a change of our own reads only what it touched, and another client's change is noticed", async () => {
    const cluster = await forTest(startCluster({ folder, size: 1 }));
    const client = kept(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
    async function add(name: string): Promise<void> {
      await Promise.all([addRole(client, name), addCertificateUser(client, name)]);
      const keys = { key: Buffer.from(`/${name}/`), rangeEnd: Buffer.from(`/${name}0`) };
      await grantPermission(client, name, { access: 'read', ...keys });
      await grantRole(client, { user: name, role: name });
    }
    for (let batch = 0; batch < 20; batch++)
      await Promise.all(Array.from({ length: 50 }, (_, at) => add(`s${batch * 50 + at}`)));
    const entries = async () => (await client.call(Maintenance.method.status, {})).raftIndex;

    const { access, connection, accounts, first } = await openAccess({ endpoints: cluster.endpoints });
    const { users, roles } = await accounts();
    expect([users.length, roles.length]).toEqual([1000, 1000]);
    const range = { key: Buffer.from('/s500/a'), rangeEnd: new Uint8Array() };
    expect(await first((options) => access.holders({ connection, range }, options))).toEqual([
      { user: 's500', read: 'all', write: 'none', roles: ['s500'] },
    ]);

    const before = await entries();
    await access.grantRole({ connection, user: 's1', role: 's500' });
    expect((await accounts()).users).toContainEqual({ name: 's1', roles: ['s1', 's500'] });
    expect((await entries()) - before).toBeLessThan(20n);

    await add('late');
    // etcd 3.4 does not tell that something has changed.
    if (!(await cluster.etcdctl(['version'])).includes(': 3.4.'))
      await accounts((now) => now.users.length === 1001);
    await access.refresh({ connection });
    expect((await accounts()).users).toHaveLength(1001);
  });
});
