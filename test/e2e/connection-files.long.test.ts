import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { downloadTo } from '../support/app/downloads';
import { TestHome } from '../support/app/home';
import { hasFocus, Keyboard } from '../support/app/keyboard';
import { startTlsCluster, type TlsCluster } from '../support/etcd/secured';
import { startPasswordSshd } from '../support/routes/password-sshd';
import { TestSshd } from '../support/routes/sshd';
import { ConnectionView } from '../support/views/connection-view';

let home: TestHome;
let app: App;
let connections: ConnectionView;
let secure: TlsCluster;
let sshd: TestSshd;
let passwordSshd: Awaited<ReturnType<typeof startPasswordSshd>>;

beforeAll(async () => {
  home = await TestHome.make();
  [app, secure, sshd, passwordSshd] = await Promise.all([
    launch(home),
    startTlsCluster(home.folder),
    TestSshd.start(),
    startPasswordSshd('open sesame'),
  ]);
  connections = new ConnectionView(app.page);
  await app.page.getByRole('button', { name: 'Create a 3-node cluster' }).waitFor();
});
afterAll(async () => {
  await Promise.all([secure.cluster.dispose(), sshd.dispose(), passwordSshd.dispose()]);
  await home.dispose();
});

const importDialog = () => app.page.getByRole('dialog', { name: 'Import connections' });

async function preview(name: string, text: string): Promise<void> {
  await writeFile(join(home.folder, name), text);
  await new Keyboard(app.page).command('Import connections…');
  const chooser = app.page.waitForEvent('filechooser');
  await importDialog().getByRole('button', { name: 'Choose file…' }).click();
  await (await chooser).setFiles(join(home.folder, name));
}

async function show(name: string): Promise<void> {
  await app.page
    .getByRole('banner')
    .getByRole('button', { name: /^Connection / })
    .click();
  await app.page.getByRole('menu').getByText(name, { exact: true }).click();
}

it('a connection of etcd-workbench works with its certificates and its SSH key, once its host is trusted', async () => {
  const bytes = async (path: string) => [...(await readFile(path))];
  const identity = { cert: await bytes(secure.client.certificate), key: await bytes(secure.client.key) };
  const connection = {
    host: '127.0.0.1',
    port: Number(new URL(secure.endpoint).port),
    tls: { domain: 'etcd.example', cert: [await bytes(secure.ca)], identity },
    ssh: { ...sshd.host, identity: { key: { key: await bytes(sshd.keyFile) } } },
  };
  await preview(
    'mine.wbc',
    Buffer.from(JSON.stringify([{ name: 'staging', connection }])).toString('base64'),
  );
  await importDialog().getByText('Confirm each write').waitFor();
  await importDialog().getByRole('button', { name: 'Import 1 connection' }).click();
  await importDialog().waitFor({ state: 'detached' });

  await connections.hostKeyQuestion.getByText(sshd.fingerprint).waitFor();
  await connections.hostKeyQuestion.getByRole('button', { name: 'Trust this host' }).click();
  await connections.member('n1', 'leader').waitFor();

  await connections.openEdit();
  await connections.test('1 of 1 endpoint works');
  expect(await connections.report('Client certificate')).toMatch(/somebody valid until/);
  await connections.dialog.getByRole('button', { name: 'Cancel', exact: true }).click();
});

it('an export holds no secret, and a connection from one asks for its password', async () => {
  await new Keyboard(app.page).command('Export connections…');
  const file = join(home.folder, 'exported.json');
  await downloadTo(app, file);
  await app.page.getByRole('button', { name: 'Export 1 connection' }).click();
  await expect.poll(() => readFile(file, 'utf8')).toContain('staging');
  const text = await readFile(file, 'utf8');
  expect(text).not.toContain('PRIVATE KEY');

  const exported = JSON.parse(text) as { connections: object[] };
  const [staging] = exported.connections;
  const withPassword = { ...staging, route: { kind: 'ssh', server: passwordSshd.host, jumps: [] } };
  const pod = {
    ...staging,
    name: 'pod',
    route: { kind: 'kubectl', context: '', namespace: '', pod: 'etcd-0' },
  };
  await preview(
    'ours.json',
    JSON.stringify({ ...exported, connections: [staging, withPassword, pod, { name: 'odd' }] }),
  );
  await importDialog().getByText('Already saved as “staging”.').waitFor();
  await importDialog().getByRole('button', { name: 'Review pod' }).click();
  await expect(connections.dialog.getByLabel('Pod', { exact: true }).inputValue()).resolves.toBe('etcd-0');
  await connections.dialog.getByRole('button', { name: 'Cancel' }).click();
  await importDialog().getByRole('button', { name: 'Import 1 connection' }).click();
  await importDialog().getByText('Already saved as “staging 2”.').waitFor();
  await app.page.keyboard.press('Escape');

  await show('staging 2');
  const enter = app.page.getByRole('button', { name: 'Enter the password…' });
  const trust = connections.hostKeyQuestion.getByRole('button', { name: 'Trust this host' });
  await enter.click();
  await expect.poll(() => hasFocus(connections.field('SSH password'))).toBe(true);
  await connections.type({ 'SSH password': 'open sesame' });
  await connections.dialog.getByRole('button', { name: 'Save and connect' }).click();
  await trust.click();
  await connections.member('n1', 'leader').waitFor();
});
