import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { App } from '../../support/app/app';
import { downloadTo } from '../../support/app/downloads';
import { TestHome } from '../../support/app/home';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { ContentsView } from '../../support/keys/contents-view';
import { fieldValue } from '../../support/keys/field';
import { launchOnField, storedIn } from '../../support/keys/field-window';
import { seen } from '../../support/screens';
import { until } from '../../support/until';
import { CommandsView } from '../../support/views/etcdctl-view';
import { LeasesView } from '../../support/views/leases-view';
import { KeysView } from '../../support/views/keys-view';
import { ValueView } from '../../support/views/value-view';

/* What the users of each sample keyspace need to see and do, mostly by mouse. */

let home: TestHome;
let cluster: TestCluster;
let app: App;
let page: Page;
let keys: KeysView;
let view: ContentsView;
let value: ValueView;

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  app = await launchOnField(home, cluster);
  ({ page } = app);
  [keys, view, value] = [new KeysView(page), new ContentsView(page), new ValueView(page)];
});
afterAll(() => Promise.all([home.dispose(), cluster.dispose()]));

const stored = (key: string) => expect.poll(() => storedIn(cluster, key));
const table = () => expect.poll(async () => (await view.rows(9)).join('\n'));
const group = (how: string) => view.pick(/^Folder delimiter/, how);
const reveal = () => view.pick('More', 'Show the open key in the tree');
async function opens(key: string, text: string | RegExp): Promise<void> {
  await view.goTo('key', key);
  await value.says(text);
}
async function lists(prefix: string, rows: RegExp): Promise<void> {
  await view.goTo('prefix', prefix);
  await table().toMatch(rows);
}

it('Kubernetes: one warning, objects by name and as YAML, named ciphers, masked Secrets', async () => {
  await seen(page, 'This is a Kubernetes store');
  await view.click('Got it');
  await lists('/registry/pods/default/', /Pod \(v1\)\|default\|web-0\|[\da-f-]{36}/);
  await opens('/registry/pods/default/web-0', /kind: Pod.*Pod web-0 in namespace default/);
  await opens('/registry/secrets/default/api-token', 'with aescbc and the key “key1”');
  await opens('/registry/secrets/default/db-login', /password: •+/);
  expect(await page.content()).not.toMatch(/hunter2|aHVudGVyMg/);
  await view.click('Show secrets');
  await value.says(/password: aHVudGVyMg==.*password\s*hunter2/);
  await view.click('Stored bytes');
  await value.says('6b 38 73 00');
  await page.getByRole('radio', { name: 'Text' }).click();
  await value.says('shown with escapes, edited as hex');
  expect(await value.editor.getAttribute('aria-readonly')).toBe('true');
  expect(await view.button('Got it').count()).toBe(0);
});

it('Patroni: exact numbers, a masked password, a pinned leader, and updates that disturb nothing', async () => {
  const leader = '/service/shop/leader';
  await opens('/service/shop/initialize', '7252327498286490579');
  await opens('/service/shop/status', '"optime": 9007199254740993');
  await opens('/service/shop/members/pg-1', /app:•+@/);
  await opens(leader, 'pg-1');
  await view.choose('Bookmark');
  await page
    .getByRole('list', { name: 'Bookmarks' })
    .getByText(/\d+ min/)
    .waitFor();
  await reveal();
  const place = await keys.row(leader).getAttribute('data-index');
  await cluster.etcdctl(['put', leader, 'pg-2']);
  await value.says('pg-2');
  for (const key of ['Control+z', 'End', '!']) await value.editor.press(key);
  await cluster.etcdctl(['put', leader, 'pg-3']);
  await value.says('This key was changed');
  expect(await value.editor.innerText()).toBe('pg-2!');
  await view.click('Discard');
  expect(await keys.row(leader).getAttribute('data-index')).toBe(String(place));
});

it('APISIX: readable times, a masked private key, and a folder that is a key', async () => {
  await opens('/apisix/routes/1', 'update_time');
  for (const key of ['Control+End', 'ArrowUp', 'End', 'ArrowLeft']) await value.editor.press(key);
  await value.says('2025-10-09 09:53:20 UTC');
  await opens('/apisix/ssls/1', /PRIVATE KEY-----•+-----END/);
  await opens('/apisix/routes/', 'init_dir');
  await view.choose('Delete folder…');
  await seen(page, /That key is deleted, too/);
  await view.click('Cancel');
});

it('CoreDNS: nested keys that end with the delimiter open, each with its name', async () => {
  await opens('/skydns/com/demo/test/a/b/', /10.0.0.3.*DNS name: b.a.test.demo.com/);
  await reveal();
  await keys.show('/skydns/com/demo/test/a/, key and folder, 2 keys');
  await value.says(/10.0.0.2.*DNS name: a.test.demo.com/);
  await keys.show('/skydns/com/demo/test/, key and folder, 3 keys');
  await value.says(/10.0.0.1.*DNS name: test.demo.com/);
});

it('Calico: a chain of folders is one row', async () => {
  await group('Join chains of folders');
  await opens('/calico/ipam/v2/host/worker-1/ipv4/block/10.1.46.192-26', 'confirmed');
  await reveal();
  await page.getByRole('tree').getByText('ipam/v2/host/worker-1/ipv4/block').waitFor();
  await group('Join chains of folders');
});

it('Cilium: the whole key on hover and in a copy, leased keys counted, several delimiters', async () => {
  const folder = 'cilium/state/identities/v1/value/';
  const key = `${folder}k8s:io.kubernetes.pod.namespace=default;k8s:app/tier=x;/172.0.124.60`;
  await opens(key, '4711');
  await reveal();
  expect(await keys.row(key).getAttribute('title')).toBe(key);
  // The real clipboard may be shared with the windows of other tests.
  const copied = await page.evaluateHandle(() => {
    const texts: string[] = [];
    navigator.clipboard.writeText = (text) => {
      texts.push(text);
      return Promise.resolve();
    };
    return texts;
  });
  await view.click('Copy key');
  await expect.poll(() => copied.jsonValue()).toEqual([key]);
  await view.goTo('prefix', 'cilium/');
  await seen(page, '3 with a lease');
  await group('Another, or several…');
  await page.getByRole('textbox', { name: 'Delimiters' }).fill('/ ;');
  await view.click('Apply');
  await lists(folder, /namespace=default\|one key/);
  await group('Folders end at /');
});

it('Traefik: indices in number order, a folder edited as YAML, and a quoted command', async () => {
  await lists('traefik/http/services/app/loadBalancer/servers/', /^9\|.*\n10\|/m);
  await view.goTo('prefix', 'traefik/http/routers/app/');
  await view.button('Edit as YAML…').click();
  await page.getByRole('textbox', { name: 'Keys as YAML' }).press('Control+End');
  await page.keyboard.insertText('tls: true');
  await view.click('Review changes', 'Save');
  await stored('traefik/http/routers/app/tls').toEqual(Buffer.from('true'));
  await opens('traefik/http/routers/app/rule', 'Host');
  await value.replace('app.example.com', '$a');
  await view.click('Save');
  await new CommandsView(page).open();
  await new CommandsView(page).searchFor('Host(');
  await seen(page, /'[^']*Host\(`\$a`\)[^']*'/);
  await view.click('etcdctl log');
});

it('Milvus: 400 kB of protobuf beside a tombstone that is not empty, with their sizes', async () => {
  const folder = 'by-dev/meta/root-coord/collection/';
  await lists(folder, /^4401\|.*\|4[\d.]+ [kK]i?B.*\n4402\|⛼\|3 B/);
  await opens(`${folder}4401`, /Protobuf without a schema.*products/);
  await opens(`${folder}4402`, '⛼');
});

it('TiDB: eight bytes as a time and an integer, and segments that keep their zeros', async () => {
  await opens('/pd/7301234567890123456/timestamp', /2025-10-09T08:53:20.123456789Z.*1760000000123456789/);
  await lists('/pd/7301234567890123456/raft/s/', /^0{19}1\|.*\n0{18}10\|/);
});

it('Vitess: a Shard shows its folder, and strings stand beside hex or alone', async () => {
  const shard = '/vitess/global/keyspaces/commerce/shards/80-/Shard';
  await view.goTo('key', shard);
  await reveal();
  await keys.row(shard).getByText('80-').waitFor();
  await opens('/vitess/zone1/tablets/zone1-0000000100/Tablet', '"commerce"');
  await view.click('Stored bytes');
  await value.says(/7a 6f 6e 65 31.*zone1/);
  await view.pick('Show as', 'Readable strings');
  await value.says(/Readable strings.*zone1.*commerce/);
});

it('M3: a value is copied byte for byte', async () => {
  await opens('_sd.placement/prod/m3db', 'm3db-0');
  await view.choose('Copy value to key…');
  await page.getByRole('combobox', { name: 'To key' }).fill('placement');
  await view.click('Copy');
  await stored('placement').toEqual(fieldValue('_sd.placement/prod/m3db'));
});

it('services: a live list with time left that does not flicker, and a lease by decimal and hex', async () => {
  const lease = '694d8b1d8c332b05';
  await lists('svc/', /^10.0.0.1:80\|.*\d+ min.* left/);
  const drawn = await view.table.evaluateHandle((list) => {
    const texts: string[] = [];
    const options = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(list.textContent)).observe(list, options);
    return texts;
  });
  await cluster.etcdctl(['put', 'svc/10.0.0.0:80', 'new']);
  await table().toMatch(/^10.0.0.0:80\|new/);
  await cluster.etcdctl(['del', 'svc/10.0.0.0:80']);
  await table().toMatch(/^10.0.0.1:80/);
  expect(await drawn.jsonValue()).toContainEqual(expect.stringContaining('new'));
  for (const text of await drawn.jsonValue()) expect(text).toMatch(/"Addr":"10.0.0.1:80".* left/);
  const leases = new LeasesView(page);
  await leases.open();
  for (const [typed, id] of [
    ['7587873906211629829', lease],
    ['694d8b1d8c332b01', '694d8b1d8c332b01'],
  ] as const) {
    await leases.search(typed);
    await leases.untilCounted('1 of 5');
    await leases.row(id).waitFor();
  }
  await keys.open();
});

it('tooz: sixteen bytes as a UUID', () =>
  opens('/tooz/locksvolume-7', 'f47ac10b-58cc-4372-a567-0e02b2c3d479'));

it('Dapr: a delimiter of two characters', async () => {
  await group('Folders end at ||');
  await lists('checkout||Cart||', /^ada\|one key.*\ngrace\|one key/);
  await group('Folders end at /');
});

it('whole files: a language by extension, validated, compared, saved to a file and loaded', async () => {
  const [key, file] = ['/myapp/config.yaml', join(home.folder, 'config')];
  await opens(key, /YAML.*port: 8080/);
  await keys.type('a: 1\na: 2');
  await value.says('line 2, column 1. The name “a” appears twice.');
  await view.click('Changes');
  await page
    .getByRole('dialog')
    .filter({ hasText: /8080\r.*a: 2/s })
    .press('Escape');
  await view.click('Discard');
  await downloadTo(app, file);
  await view.pick('File', 'Save value to file…');
  await until('the file is saved', () => readFileSync(file).equals(fieldValue(key)));
  const chooser = page.waitForEvent('filechooser');
  await opens('/myapp/config.toml', /TOML.*port = 8080/);
  await value.keyboard.command('Load value from file…');
  await (await chooser).setFiles(file);
  await value.says('port: 8080');
  await view.click('Discard');
});

it('Pulsar: a ZooKeeper node is an empty key beside its folder', async () => {
  await opens('/managed-ledgers', /Size\s*0 B/);
  await lists('/managed-ledgers/', /^public\|one key/);
});
