import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { runCli } from '../support/cli';
import { startCluster, type TestCluster } from '../support/etcd/etcd';
import type { TestNode } from '../support/etcd/etcd-node';
import { planMember } from '../support/etcd/remote-membership';
import { ConnectionView } from '../support/views/connection-view';

/** A cluster of three that runs elsewhere, known by one endpoint. */
describe('the members of a remote cluster', () => {
  let home: TestHome;
  let app: App;
  let cluster: TestCluster;
  let view: ConnectionView;
  let added: TestNode | undefined;

  const dialog = () => app.page.getByRole('dialog');
  const bar = () => app.page.getByRole('contentinfo');
  async function fromMenu(member: string, action: string): Promise<void> {
    await view.member(member, '').click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: action }).click();
  }
  async function submit(name: string): Promise<void> {
    await dialog().getByRole('button', { name, exact: true }).click();
    await dialog().waitFor({ state: 'detached' });
  }

  beforeAll(async () => {
    [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 3 })]);
    await cluster.node('n3').kill();
    app = await launch(home);
    view = new ConnectionView(app.page);
    await view.openNew();
    await view.type({ Name: 'shop', Endpoints: cluster.node('n1').clientUrl });
    await view.saveAndConnect();
  });
  afterAll(async () => {
    await added?.kill();
    await Promise.all([home.dispose(), cluster.dispose()]);
  });

  it('are all drawn, and those without an endpoint are unknown, in the window and in the command', async () => {
    await view.member('n3', 'unknown').waitFor();
    await bar().getByText('1/3 up').waitFor();
    await bar().getByText('2 unknown').waitFor();
    const status = (...flags: string[]) =>
      runCli(['status', `--endpoints=${cluster.node('n1').clientUrl}`, ...flags], { env: home.env() });
    const { stdout } = await status();
    expect(stdout).toContain('1 of 3 members up, 2 unknown');
    expect(stdout).toMatch(/^n3 +unknown +not asked/m);
    expect(JSON.parse((await status('--json')).stdout)).toMatchObject({ isHealthy: false });
  });

  it('get their endpoints, and the dead one then shows as silent', async () => {
    await app.page.getByRole('button', { name: 'Add their endpoints…' }).click();
    await dialog().getByRole('switch', { name: /^n2: /, checked: true }).waitFor();
    await dialog().getByRole('switch', { name: /^n3: /, checked: false }).click();
    await submit('Add 2 endpoints');
    await view.member('n3', 'no answer').waitFor();
    await bar().getByText('2/3 up').waitFor();
  });

  it('keep one that the quorum needs, and lose the dead one with its endpoint', async () => {
    await fromMenu('n2', 'Remove from the cluster…');
    await dialog().getByText('The cluster would stop taking writes.').waitFor();
    expect(await dialog().getByRole('button', { name: 'Remove member' }).isDisabled()).toBe(true);
    await submit('Cancel');
    await fromMenu('n3', 'Remove from the cluster…');
    await dialog().getByText('Afterwards: Quorum 2 of 2.').waitFor();
    await submit('Remove member');
    await view.member('n3', '').waitFor({ state: 'detached' });
    await bar().getByText('2/2 up').waitFor();
  });

  it('take in a learner that starts with the shown flags, and then votes and leads', async () => {
    const { peerUrl, start } = await planMember(cluster, 'n4');
    await app.page.getByRole('button', { name: 'Add member…' }).click();
    await dialog().getByLabel('Name').fill('n4');
    await dialog().getByLabel('Peer URLs').fill(peerUrl);
    await dialog().getByRole('button', { name: 'Add learner' }).click();
    const flags = dialog().getByRole('list', { name: 'Start flags' });
    await flags.waitFor();
    added = start(await flags.getByRole('listitem').allInnerTexts());
    await app.page.keyboard.press('Escape');
    await view.member('n4', 'unknown').waitFor();
    await app.page.getByRole('button', { name: 'Add its endpoint…' }).click();
    await submit('Add 1 endpoint');
    await view.member('n4', 'learner').waitFor();
    await fromMenu('n4', 'Promote to voting member…');
    await dialog().getByText('Afterwards: Quorum 2 of 3. Survives 1 failure.').waitFor();
    await submit('Promote');
    await view.member('n4', 'follower').waitFor();
    await fromMenu('n4', 'Make it the leader…');
    await submit('Move the leader');
    await view.member('n4', 'leader').waitFor();
  });

  it('get other peer URLs', async () => {
    const { peerUrl } = cluster.node('n2');
    const second = peerUrl.replace('127.0.0.1', 'localhost');
    await fromMenu('n2', 'Update peer URLs…');
    await dialog().getByLabel('Peer URLs').fill('n2:2380');
    await dialog().getByRole('button', { name: 'Update URLs' }).click();
    await dialog().getByText('Type URLs such as').waitFor();
    await dialog().getByLabel('Peer URLs').fill(`${peerUrl}, ${second}`);
    await submit('Update URLs');
    await app.page.getByRole('region', { name: 'Member n2' }).getByText(second).waitFor();
  });

  it('are summed up in "All connections", also while another connection is shown', async () => {
    await view.openNew();
    await view.type({ Name: 'gone', Endpoints: cluster.node('n3').clientUrl });
    await view.saveAndConnect();
    await app.page
      .getByRole('banner')
      .getByRole('button', { name: /^Connection / })
      .click();
    await app.page.getByRole('menuitem', { name: 'All connections…' }).click();
    await dialog()
      .getByText(/shop\s*3\/3 up\s*n4\s*3\.\d+\.\d+\s*\d+ KiB/)
      .first()
      .waitFor();
    await dialog().getByText('unreachable').waitFor();
  });
});
