import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { App } from '../../support/app/app';
import { downloadTo } from '../../support/app/downloads';
import { TestHome } from '../../support/app/home';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { fieldValue } from '../../support/keys/field';
import { launchOnField, storedIn } from '../../support/keys/field-window';
import { button, seen } from '../../support/screens';
import { until } from '../../support/until';
import { KeysView } from '../../support/views/keys-view';
import { ValueView } from '../../support/views/value-view';

let home: TestHome;
let cluster: TestCluster;
let app: App;
let page: Page;
let view: ValueView;

const put = (key: string, value: string | Buffer) => putAll(cluster.endpoints[0] ?? '', [[key, value]]);
const stored = (key: string) => storedIn(cluster, key);
const long = 'a line\n'.repeat(40_000);
const saved = () => new KeysView(page).saved();
const replaced = (key: string, part: string, by: string) =>
  Buffer.from(fieldValue(key).toString('latin1').replace(part, by), 'latin1');

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  await put('/merged.yaml.gz', gzipSync('a: 1\nb: 1\nc: 1\nd: 1\ne: 1\n'));
  await put('/long', long);
  await put('/checked.yaml', 'a: 1');
  app = await launchOnField(home, cluster);
  ({ page } = app);
  view = new ValueView(page);
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it.each([
  ['/registry/example.com/widgets/default/in-cbor', /CBOR.*"replicas": 3.*Widget in-cbor/],
  ['/encoded/jwt', /"sub": "ada".*The signature is not checked. Read-only/],
])('%s opens as what it is', async (key, text) => {
  await view.open(key);
  await view.says(text);
});

it('a Unix time is told under the pointer, and at the cursor', async () => {
  await view.open('/apisix/routes/1');
  const time = 'As a Unix time: 2025-10-09 08:53:20 UTC';
  // A hint goes when the editor redraws its line, or when another window takes the pointer.
  await until('the hint is shown', async () => {
    await view.editor.getByText('1760000000').first().hover();
    return page.getByRole('tooltip').getByText(time).isVisible();
  });
  await view.reach(view.editor);
  for (const key of ['Control+End', 'ArrowUp', 'ArrowUp', 'End', 'ArrowLeft']) await view.keyboard.press(key);
  await view.says(time);
});

it('nested formats are steps, and one click leads to the stored bytes', async () => {
  await view.open('/encoded/base64-of-protobuf');
  await view.says(/Base64\s*Protobuf without a schema.*Ada Lovelace/);
  await button(page, 'Stored bytes').click();
  await view.says('43 4a 49 49');
  await view.press('Show as');
  await page.getByRole('menuitemcheckbox', { name: 'Base64' }).press('Enter');
  await view.says('Ada Lovelace');
});

it('MessagePack is edited as JSON twice, and nothing else changes', async () => {
  const key = '/encoded/msgpack';
  await view.open(key);
  for (const [part, by] of [
    ['teapot', 'teacup'],
    ['teacup', 'saucer'],
  ] as const) {
    await view.replace(part, by);
    await view.keyboard.press('Control+s');
    await saved();
    expect(await stored(key)).toEqual(replaced(key, 'teapot', by));
  }
});

it('a Secret is masked in every form until it is asked for', async () => {
  await view.open('/registry/secrets/default/db-login');
  await view.says(/password: •+/);
  await view.press('Stored bytes');
  await view.editor.filter({ hasText: /^•+$/ }).waitFor();
  await view.press('Show secrets');
  await view.says('6b 38 73 00');
});

it('a Kubernetes object is checked against its type, and saved only after its name is typed', async () => {
  const key = '/registry/namespaces/default';
  await view.open(key);
  await view.replace('phase: Active', 'phaze: Asleep');
  await view.keyboard.press('Control+s');
  await view.says(/Nothing was saved: line \d+.*phaze/);
  await view.replace('phaze', 'phase');
  await view.keyboard.press('Control+s');
  const name = page.getByRole('textbox', { name: 'Type “default” to confirm' });
  await name.press('Enter');
  expect(await stored(key)).toEqual(fieldValue(key));
  await name.pressSequentially('default\n');
  await saved();
  expect(await stored(key)).toEqual(replaced(key, 'Active', 'Asleep'));
});

it('two edits of a compressed value are merged', async () => {
  const key = '/merged.yaml.gz';
  await view.open(key);
  await view.replace('a: 1\nb: 1\nc: 1', 'a: mine\nb: 1\nc: mine');
  await put(key, gzipSync('a: 1\nb: 1\nc: theirs\nd: 1\ne: theirs\n'));
  await view.keyboard.press('Control+s');
  await view.press('Merge…');
  await page.getByRole('radio', { name: 'Yours' }).press('Space');
  await view.press('Merge');
  await view.press('Save');
  await saved();
  expect(gunzipSync(await stored(key)).toString()).toBe('a: mine\nb: 1\nc: mine\nd: 1\ne: theirs\n');
});

it('text in GBK is edited in that charset', async () => {
  await put('/gbk', Buffer.from('c4e3bac3', 'hex'));
  await view.open('/gbk');
  await view.press('Show as');
  await page.getByRole('menuitemcheckbox', { name: 'GBK' }).press('Enter');
  await view.says('你好');
  await view.replace('好', '们');
  await view.keyboard.press('Control+s');
  await saved();
  expect((await stored('/gbk')).toString('hex')).toBe('c4e3c3c7');
});

it('YAML is validated before a save, formatted, and compared', async () => {
  await view.open('/checked.yaml');
  await view.replace('1', '   [2');
  await view.keyboard.press('Control+s');
  await seen(page, 'This is not valid YAML');
  await view.press('Keep editing');
  await view.replace('[2', '[2]');
  await view.press('Format');
  await button(page, 'Format').waitFor({ state: 'detached' });
  await view.press('Changes');
  await page
    .getByRole('dialog')
    .filter({ hasText: /a: 1.*a: \[2\]/ })
    .press('Escape');
  await button(page, 'Save').click();
  await saved();
  expect(String(await stored('/checked.yaml'))).toBe('a: [2]');
});

it('a value goes to a file, and from there to another key, byte for byte', async () => {
  const [from, to, file] = ['/encoded/gzip-of-json', '/myapp/logging.xml', join(home.folder, 'value')];
  await view.open(from);
  await downloadTo(app, file);
  await view.keyboard.command('Save value to file…');
  await until('the file is saved', () => readFileSync(file).equals(fieldValue(from)));
  const chooser = page.waitForEvent('filechooser');
  await view.open(to);
  await button(page, 'File').click();
  await page.getByRole('menuitem', { name: 'Load value from file…' }).click();
  await (await chooser).setFiles(file);
  await button(page, 'Save').click();
  await view.says('Ada Lovelace');
  expect(await stored(to)).toEqual(fieldValue(from));
});

it('a save right after typing in a long value has every character', async () => {
  await view.open('/long');
  await view.editor.pressSequentially('typed');
  await view.keyboard.press('Control+s');
  await saved();
  expect(String(await stored('/long')) === `typed${long}`).toBe(true);
});

it('a copy over a Kubernetes object needs its name, too', async () => {
  const pod = '/registry/pods/default/web-0';
  await view.open('/service/shop/leader');
  await view.keyboard.command('Copy the value of the open key to another key…');
  await page.getByRole('combobox', { name: 'To key' }).fill(pod);
  for (const name of ['Copy', 'Overwrite it']) await view.press(name);
  await page.getByRole('textbox', { name: 'Type “web-0” to confirm' }).pressSequentially('web-0\n');
  await seen(page, 'Value copied to');
  expect(String(await stored(pod))).toBe('pg-1');
});
