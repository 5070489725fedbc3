import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { etcdFolders, startCluster, type TestCluster } from '../support/etcd/etcd';
import { enableAuth } from '../support/etcd/secured';
import { ConnectionView } from '../support/views/connection-view';
import { KeysView } from '../support/views/keys-view';

const [{ folder } = { folder: '' }] = etcdFolders();
let home: TestHome;
let app: App;
let cluster: TestCluster;

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ folder, size: 1 })]);
  await cluster.etcdctl(['put', 'mode', 'calm']);
  await cluster.etcdctl(['put', 'spare', 'key']);
  const production = {
    id: 'a1b2c3d4',
    name: 'production',
    colour: 'red',
    endpoints: cluster.endpoints,
    user: null,
    tls: { ca: null, certificate: null, key: null, serverName: null, skipVerify: false },
    access: 'read-only',
    namespace: '',
    route: { kind: 'direct' },
    secrets: {},
  };
  await mkdir(home.data, { recursive: true });
  await writeFile(
    join(home.data, 'connections.json'),
    JSON.stringify({ version: 3, connections: [production] }),
  );
  app = await launch(home);
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

const stored = async (key: string) => (await cluster.etcdctl(['get', key, '--print-value-only'])).trim();

it('a read-only connection writes only while it is unlocked, and asks once before each write', async () => {
  const { page } = app;
  const keys = new KeysView(page);
  const bar = page.getByRole('banner');
  const refused = page.getByRole('button', { name: 'Save', disabled: true, description: /read-only/ });
  await keys.open();
  await keys.show('mode');
  await bar.getByText('Read-only').waitFor();
  await refused.waitFor();

  await bar.getByRole('button', { name: 'Unlock for 10 minutes' }).click();
  await bar.getByText(/^Unlocked for (10:00|9:\d\d)$/).waitFor();
  await keys.type('loud');
  await page.keyboard.press('Control+s');
  const question = page.getByRole('dialog', { name: 'Write this key?' });
  for (const text of ['production', 'calm', 'loud'])
    await question.getByText(text, { exact: true }).waitFor();
  await page.keyboard.press('Escape');
  await question.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Save', exact: true, disabled: false }).waitFor();
  expect(await keys.value.innerText()).toBe('loud');
  expect(await page.getByRole('main').getByRole('alert').count()).toBe(0);
  expect(await stored('mode')).toBe('calm');

  await page.keyboard.press('Control+s');
  await question.getByRole('button', { name: 'Write to production' }).click();
  await keys.saved();
  expect(await stored('mode')).toBe('loud');

  await keys.row('spare').click();
  await keys.row('spare').press('Delete');
  const deletion = page.getByRole('dialog', { name: 'Delete key' });
  await deletion.getByText('production').waitFor();
  await deletion.getByRole('button', { name: 'Delete', exact: true }).click();
  await keys.untilRows(['mode']);

  await keys.show('mode');
  await bar.getByRole('button', { name: 'Lock now' }).click();
  await refused.waitFor();
});

it(
  "a key that the user's roles only let them read says so, until a role allows more",
  { tags: ['long'] },
  async () => {
    const { page } = app;
    const grant = (access: string) =>
      cluster.etcdctl(['--user=root:secret', 'role', 'grant-permission', 'alices', access, 'mode']);
    await enableAuth(cluster);
    await grant('read');
    const connections = new ConnectionView(page);
    await connections.openNew();
    await connections.type({
      Name: 'of alice',
      Endpoints: cluster.endpoints.join('\n'),
      User: 'alice',
      Password: 'wonder land',
    });
    await connections.saveAndConnect();
    const keys = new KeysView(page);
    await keys.open();
    await keys.show('mode');
    const refusal = page.getByText('The roles of the user alice do not allow writing this key.');
    await refusal.waitFor();
    await grant('readwrite');
    await refusal.waitFor({ state: 'detached', timeout: 20_000 });
  },
);
