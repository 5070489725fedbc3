import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { startCluster } from '../support/etcd/etcd';
import { kept } from '../support/for-test';
import { freePorts } from '../support/ports';
import { ClusterView } from '../support/views/cluster-view';
import { ConnectionView } from '../support/views/connection-view';

let home: TestHome;
let app: App;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
});
afterAll(() => home.dispose());

const region = (name: string) => app.page.getByRole('region', { name, exact: true });

it('the Metrics tab tells a local cluster’s figures, verdicts, faults and elections in words', async () => {
  const { page } = app;
  const view = new ClusterView(page);
  await view.createWithOneClick();
  const { leader } = await view.untilLed(3);
  await new Keyboard(page).command('Show metrics');
  await region('Log sync')
    .getByText(/^Too few samples to judge/)
    .waitFor();
  await region('Database size')
    .getByText(/^Enough room/)
    .waitFor();
  await region('Memory').locator('canvas').waitFor();
  expect(
    await region('Memory')
      .getByRole('listitem')
      .filter({ hasText: /\d MiB/ })
      .count(),
  ).toBe(3);

  await page.getByRole('tab', { name: 'Overview' }).click();
  await view.act('Kill', leader);
  await page.getByRole('tab', { name: 'Metrics' }).click();
  await page.getByText(`${leader}: The node does not run.`).waitFor();
  await region('Memory').getByRole('listitem').filter({ hasText: leader }).getByText('no samples').waitFor();
  await region('Elections and faults').getByText(`${leader} is killed`).waitFor();
  await region('Elections and faults')
    .getByText(new RegExp(`^(?!${leader})n\\d won an election`))
    .first()
    .waitFor();
});

it(
  'a cluster whose endpoint has no metrics says so, until its metrics address is set',
  { tags: ['long'] },
  async () => {
    const { page } = app;
    const [http, metrics] = await freePorts(2);
    const cluster = kept(await startCluster({ size: 1 }));
    // As k3s does, this keeps the client port for gRPC.
    await cluster.node('n1').kill();
    cluster
      .node('n1')
      .start([
        `--listen-client-http-urls=http://127.0.0.1:${http}`,
        `--listen-metrics-urls=http://127.0.0.1:${metrics}`,
      ]);
    const connections = new ConnectionView(page);
    await connections.openNew();
    await connections.type({ Endpoints: cluster.endpoints.join() });
    await connections.saveAndConnect();
    await connections.member('n1', 'Leader').waitFor();
    await page.getByRole('tab', { name: 'Metrics' }).click();
    const notice = page.getByRole('alert').filter({ hasText: 'No metrics' });
    await notice.getByRole('button', { name: 'Edit connection…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Advanced').click();
    await dialog.getByLabel('Metrics addresses').fill(`127.0.0.1:${metrics}/metrics`);
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    await region('Peer round trip').getByText('A single member has no peers.').waitFor();
    expect(await notice.count()).toBe(0);
  },
);
