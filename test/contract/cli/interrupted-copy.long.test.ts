import { expect, it, onTestFinished } from 'vitest';
import { startCli } from '../../support/cli';
import { startCluster } from '../../support/etcd/etcd';
import { putNumbered } from '../../support/etcd/put-all';
import { shellUser } from '../../support/shell-user';
import { until } from '../../support/until';

it('a copy that Ctrl+C interrupts says so, and the same command writes the rest', async () => {
  const cluster = await startCluster({ size: 1 });
  onTestFinished(() => cluster.dispose());
  await putNumbered(cluster.endpoints[0] ?? '', '/from/', 100_000);
  const { quorate, env } = await shellUser(undefined, { ETCDCTL_ENDPOINTS: cluster.endpoints.join() });
  const args = ['copy', '/from/', '/to/', '--yes'];

  const { child, ended } = startCli(args, { env });
  await until('the first keys are written', async () => (await cluster.etcdctl(['get', '/to/0'])) !== '');
  child.kill('SIGINT');
  const { code, stderr } = await ended;
  expect(code).toBe(130);
  expect(stderr).toMatch(/^Stopped after at least [\d,]+ of 100,000 keys\.\nRun the same command again/);

  const { equal, written } = JSON.parse((await quorate(...args, '--json')).stdout) as {
    equal: number;
    written: number;
  };
  expect(equal).toBeGreaterThan(0);
  expect(equal + written).toBe(100_000);
  expect((await quorate('diff', '/from/', '/to/')).code).toBe(0);
});
