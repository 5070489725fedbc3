import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { startCluster } from '../support/etcd/etcd';
import { TestSshd } from '../support/routes/sshd';
import { ConnectionView } from '../support/views/connection-view';
import { KeysView } from '../support/views/keys-view';

let home: TestHome;
let app: App;
let sshd: TestSshd;
let cluster: Awaited<ReturnType<typeof startCluster>>;

beforeAll(async () => {
  home = await TestHome.make();
  [app, sshd, cluster] = await Promise.all([launch(home), TestSshd.start(), startCluster({ size: 1 })]);
});
afterAll(async () => {
  await home.dispose();
  await Promise.all([sshd.dispose(), cluster.dispose()]);
});

it('a connection through SSH asks about the host key, reports its hop, and shows the keys of its namespace', async () => {
  await cluster.etcdctl(['put', '/app/greeting', 'hello']);
  const connections = new ConnectionView(app.page);
  await connections.openNew();
  await connections.type({ Name: 'behind', Endpoints: cluster.node('n1').clientUrl });
  await expect(connections.choice('Access').innerText()).resolves.toBe('Read and write');
  await connections.choose('Connect through', 'SSH');
  await expect(connections.choice('Access').innerText()).resolves.toBe('Confirm each write');
  await connections.choose('Sign in with', 'Key file');
  await connections.dialog.getByRole('button', { name: 'Advanced' }).click();
  const address = `${sshd.user}@127.0.0.1:${sshd.port}`;
  await connections.type({ 'SSH host': address, 'Key file': sshd.keyFile, Namespace: '/app' });

  await connections.dialog.getByRole('button', { name: 'Test' }).click();
  await connections.hostKeyQuestion.getByText(sshd.fingerprint).waitFor();
  expect(sshd.log).not.toContain('Accepted');
  await connections.hostKeyQuestion.getByRole('button', { name: 'Trust this host' }).click();
  await connections.dialog.getByText('1 of 1 endpoint works').waitFor();
  expect(await connections.report(address)).toMatch(/^SSH .* answers/);

  await connections.saveAndConnect();
  await connections.member('n1', 'leader').waitFor();
  const keys = new KeysView(app.page);
  await keys.open();
  await keys.row('/greeting').waitFor();
});
