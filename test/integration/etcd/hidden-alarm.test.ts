import { afterEach, describe, expect, it } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { AlarmRequest_AlarmAction, AlarmType, Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { hiddenAlarmAt } from '../../../src-main/members/hidden-alarm';
import { MemberObserver } from '../../../src-main/members/observer';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';

let store = new DisposableStore();
afterEach(async () => {
  await store.dispose();
  store = new DisposableStore();
});

describe.each(etcdFolders())('etcd $version', ({ folder, version }) => {
  /** etcd 3.4 names no alarm in its health, but shows its status to anybody. */
  const isOld = version.startsWith('3.4.');

  async function withAlarms(...alarms: AlarmType[]) {
    const cluster = store.add(await startCluster({ folder, size: 1 }));
    const [url = ''] = cluster.endpoints;
    const channel = store.add(new EtcdChannel(url));
    const action = AlarmRequest_AlarmAction.ACTIVATE;
    for (const alarm of alarms)
      await channel.unary(Maintenance.method.alarm, { action, memberID: 1n, alarm });
    return { cluster, url };
  }

  it('tells an observer without a password of an alarm, and of its end', async () => {
    const { cluster, url } = await withAlarms(AlarmType.NOSPACE);
    await enableAuth(cluster);
    const observer = store.add(new MemberObserver({ intervalMs: () => 100, isLocal: true, log: silentLog }));
    observer.setEndpoints([{ url, name: 'n1', running: true }]);
    const told = () => observer.state.value.rows.map((row) => row.hidden?.alarm ?? row.status?.errors.join());
    await expect.poll(told).toEqual([isOld ? expect.stringContaining('NOSPACE') : 'nospace']);
    await cluster.etcdctl(['--user=root:secret', 'alarm', 'disarm']);
    await expect.poll(told).toEqual([isOld ? '' : undefined]);
  });

  it('tells of CORRUPT each time, also beside NOSPACE, and that stays while it does not answer', async () => {
    const { cluster, url } = await withAlarms(AlarmType.NOSPACE, AlarmType.CORRUPT);
    const put = store.add(new EtcdChannel(url)).unary(KV.method.put, { key: Buffer.from('k') });
    await expect(put).rejects.toMatchObject({ code: 'CORRUPT' });
    let now = 0;
    const read = hiddenAlarmAt(url, () => now);
    for (; now < 200_000; now += 10_000) expect(await read()).toBe(isOld ? undefined : 'corrupt');
    await cluster.dispose();
    expect(await read()).toBe(isOld ? undefined : 'corrupt');
  });
});
