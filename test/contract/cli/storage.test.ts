import { expect, it } from 'vitest';
import { startCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { forTest } from '../../support/for-test';
import { shellUser } from '../../support/shell-user';

it('a script compacts and defragments, and nothing happens without --yes', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  const { quorate } = await shellUser(undefined, { ETCDCTL_ENDPOINTS: cluster.endpoints.join() });
  await putAll(
    cluster.endpoints[0] ?? '',
    Array.from({ length: 20 }, () => ['k', 'x'.repeat(100_000)] as const),
  );

  const refused = await quorate('compact');
  expect(refused.code).toBe(2);
  expect(refused.stderr).toMatch(/Revisions 1 to 10 will be lost.*frees about 8\d\d KiB.*keep less.*--yes/s);
  const compacted = await quorate('compact', '--keep', '2', '--yes', '--json');
  expect(JSON.parse(compacted.stdout)).toEqual({ oldest: '1', newest: '21', revision: '19', done: true });
  await cluster.etcdctl(['get', 'k', '--rev=19']);
  await expect(cluster.etcdctl(['get', 'k', '--rev=18'])).rejects.toThrow('compacted');

  const defragmented = await quorate('defrag', '--yes');
  expect(defragmented.stderr).toMatch(/This releases about [\d.]+ MiB/);
  expect(defragmented.stdout).toMatch(/^Defragmented 1 member, which released [\d.]+ MiB/);
  expect(defragmented.code).toBe(0);
});
