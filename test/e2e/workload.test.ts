import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { firstEtcd, startCluster } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { ClusterView } from '../support/views/cluster-view';
import { ConnectionView } from '../support/views/connection-view';

let home: TestHome;
let app: App;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
});
afterAll(() => home.dispose());

/** The keys of workloads, by etcdctl at a node that runs. */
function keysLeft(node: string): Promise<string> {
  const port = nodesIn(home).find(({ name }) => name === node)?.clientPort ?? 0;
  const etcdctl = etcdctlAt(firstEtcd().folder, [`http://127.0.0.1:${port}`]);
  return etcdctl('get', '--prefix', '--keys-only', 'quorate-workload/');
}

it('a workload tells the room how long nothing was acknowledged when the leader is killed, and leaves no key', async () => {
  const { page } = app;
  const view = new ClusterView(page);
  await view.createWithOneClick();
  const before = await view.untilLed(3);
  const workload = page.getByRole('region', { name: 'Workload' });

  await workload.getByRole('button', { name: 'Start workload…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
  await workload.getByText(/^[1-9]\d* operations?\/s$/).waitFor();
  expect(await keysLeft(before.leader)).toContain('quorate-workload/');

  // An election can be over before a busy window shows it. This one lasts until the follower is back.
  const follower = before.leader === 'n1' ? 'n2' : 'n1';
  await view.act('Kill', follower);
  await page.getByRole('button', { name: 'Kill leader' }).click();
  await workload.getByText(/^Nothing acknowledged for /).waitFor();
  await view.act('Start', follower);
  const { leader } = await view.untilLedAfter(before);
  await workload.getByText(/^[1-9]\d* operations?\/s$/).waitFor();
  await workload.getByText(/^[1-9][\d,]* failed: /).waitFor();

  await new Keyboard(page).command('Stop workload');
  await workload.getByText(/^[1-9][\d,]* operations acknowledged in /).waitFor();
  expect(await keysLeft(leader)).toBe('');
  await workload.getByRole('button', { name: 'Close the workload' }).click();
  await workload.getByRole('button', { name: 'Start workload…' }).waitFor();
});

it(
  'a workload stays in view while its remote cluster does not answer',
  { tags: ['long'] },
  async ({ onTestFinished }) => {
    const cluster = await startCluster({ size: 1 });
    onTestFinished(() => cluster.dispose());
    const connections = new ConnectionView(app.page);
    await connections.openNew();
    await connections.type({ Endpoints: cluster.endpoints.join() });
    await connections.saveAndConnect();
    const workload = app.page.getByRole('region', { name: 'Workload' });
    await workload.getByRole('button', { name: 'Start workload…' }).click();
    await app.page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
    await app.page.getByRole('button', { name: 'Start workload', exact: true }).click();
    await workload.getByText(/^[1-9]\d* operations?\/s$/).waitFor();

    await cluster.nodes[0]?.kill();
    await app.page.getByRole('main').getByRole('button', { name: 'Retry now' }).waitFor();
    await workload.getByText(/^Nothing acknowledged for /).waitFor();
    await workload.getByRole('button', { name: 'Stop' }).click();
    await workload.getByRole('button', { name: 'Close the workload' }).click();
    await expect.poll(() => workload.count()).toBe(0);
  },
);
