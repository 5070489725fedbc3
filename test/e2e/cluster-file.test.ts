import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { downloadTo } from '../support/app/downloads';
import { TestHome } from '../support/app/home';
import { ServedApp } from '../support/app/served-app';
import { firstEtcd } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { forTest } from '../support/for-test';
import { until } from '../support/until';
import { ClusterView } from '../support/views/cluster-view';

/** As "Save as file…" writes it. */
const SHOP = `name: shop
nodes: 1
etcd: "${firstEtcd().version.replace(/^(\d+\.\d+).*/, '$1')}"
auth: false
tuning:
  heartbeatMs: 50
  electionMs: 500
  extraFlags:
    - --max-txn-ops=512
roles:
  app:
    - prefix: /app/
      access: readwrite
    - from: a
      to: m\\xff
      access: read
users:
  app:
    password:
      env: APP_PASSWORD
    roles:
      - app
keys:
  - values:
      /app/version: "1.10"
  - escaped:
      /app/magic: \\x89PNG
`;

it('a cluster that is built from a file is saved as the same file', async () => {
  const home = await forTest(TestHome.make());
  const app = await launch(home);
  const { page } = app;
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const [file, saved] = [join(home.folder, 'shop', 'quorate.yaml'), join(home.folder, 'saved.yaml')];
  await mkdir(join(home.folder, 'shop'));
  await writeFile(file, SHOP.replace('nodes', 'node'));
  await press('Open a cluster file…');
  await page.getByRole('textbox', { name: 'Cluster file' }).fill(file);
  await page.getByText('Line 2: “node” is not allowed here.').waitFor();
  await writeFile(file, SHOP);
  await press('Read the file');
  await page.getByLabel('Password for APP_PASSWORD').fill('secret');
  await press('Build cluster');
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  const etcdctl = etcdctlAt(firstEtcd().folder, [`http://127.0.0.1:${nodesIn(home)[0]?.clientPort}`]);
  const [, lease = ''] = (await etcdctl('lease', 'grant', '600')).split(' ');
  await etcdctl('put', '/app/lock', 'held', '--lease', lease);
  await new ClusterView(page).choose('Save as file…');
  await page.getByRole('switch', { name: 'Include keys' }).click();
  await page.getByRole('switch', { name: 'Include keys that have a lease' }).waitFor();
  await page.getByText('2 keys', { exact: true }).waitFor();
  await downloadTo(app, saved);
  await press('Save quorate.yaml');
  await until('the file is saved', async () => existsSync(saved) && (await readFile(saved, 'utf8')) !== '');
  expect(await readFile(saved, 'utf8')).toBe(SHOP);
});

it(
  'many keys are saved in a file of their own, without those that have a lease',
  { tags: ['long'] },
  async () => {
    const home = await forTest(TestHome.make());
    const app = await ServedApp.launch(home.env());
    home.closeAtEnd(app);
    const { page } = app;
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const build = async (folder: string, buttons = ['Build cluster']) => {
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').getByRole('combobox').fill('Open a cluster file');
      await page.keyboard.press('Enter');
      await page.getByRole('textbox', { name: 'Cluster file' }).fill(join(folder, 'quorate.yaml'));
      for (const name of buttons) await press(name);
      await page
        .getByRole('textbox', { name: 'Cluster file', includeHidden: true })
        .waitFor({ state: 'detached' });
      const [endpoint = ''] = await new ClusterView(page).endpoints();
      return etcdctlAt(firstEtcd().folder, [endpoint]);
    };
    const keys = Array.from({ length: 1500 }, (_, n) => `  /k/${n}: ${n}`);
    await writeFile(join(home.folder, 'quorate.yaml'), `nodes: 1\nkeys:\n${keys.join('\n')}`);
    await page.getByRole('button', { name: 'Open a cluster file…' }).waitFor();
    const first = await build(home.folder);
    const before = await first('get', '', '--prefix');
    const [, lease = ''] = (await first('lease', 'grant', '600')).split(' ');
    await first('put', '/k/lock', 'held', '--lease', lease);

    const copy = join(home.folder, 'copy');
    await new ClusterView(page).choose('Save as file…');
    await page.getByRole('switch', { name: 'Include keys' }).click();
    for (const name of ['quorate.keys.jsonl', 'quorate.yaml']) {
      const download = page.waitForEvent('download');
      await press(`Save ${name}`);
      await (await download).saveAs(join(copy, name));
    }
    await page.keyboard.press('Escape');
    const second = await build(copy);
    expect(await second('get', '', '--prefix')).toBe(before);

    await second('put', '/k/new', 'lost by a rebuild');
    const rebuilt = await build(copy, ['Rebuild…', 'Delete and rebuild']);
    expect(await rebuilt('get', '', '--prefix')).toBe(before);
  },
);
