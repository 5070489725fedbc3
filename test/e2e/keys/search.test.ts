import { gzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { hasFocus, Keyboard } from '../../support/app/keyboard';
import { firstEtcd } from '../../support/etcd/etcd';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { putAll } from '../../support/etcd/put-all';
import { until } from '../../support/until';
import { ClusterView } from '../../support/views/cluster-view';
import { KeysView } from '../../support/views/keys-view';

const LEADER = '/service/batman/leader';
let home: TestHome;
let app: App;
let page: Page;
let keys: KeysView;
let keyboard: Keyboard;
let endpoint: string;
let etcdctl: (...args: string[]) => Promise<string>;

const pane = () => page.getByRole('region', { name: 'Advanced search' });
const sought = () => pane().getByRole('textbox', { name: 'Search for' });
const button = (name: string) => page.getByRole('button', { name, exact: true });
const option = (name: string | RegExp) => page.getByRole('option', { name });
const bookmarks = (window = page) => window.getByRole('list', { name: 'Bookmarks' });
const says = (text: string) => pane().getByText(text).waitFor();
const opened = (key: string) => page.getByRole('textbox', { name: `Value of ${key}` }).waitFor();
const focused = (target: Locator) => until(`the focus is on ${target.toString()}`, () => hasFocus(target));

beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
  ({ page } = app);
  [keys, keyboard] = [new KeysView(page), new Keyboard(page)];
  const cluster = new ClusterView(page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
  const endpoints = await cluster.endpoints();
  etcdctl = etcdctlAt(firstEtcd().folder, endpoints);
  endpoint = endpoints[0] ?? '';
  await putAll(endpoint, [
    ['/app/packed', gzipSync('{"database":"Postgres 16"}')],
    ['/app/url', 'postgres://ann:hunter2@db'],
    [LEADER, 'postgres0'],
    [`/${'z'.repeat(60)}!`, ''],
  ]);
});
afterAll(() => home.dispose());

it('goes to a key by some of its letters from any area, and remembers it', async () => {
  const field = page.getByRole('combobox', { name: 'Go to key' });
  await keyboard.press('Control+p');
  await focused(field);
  await keyboard.type('btmldr');
  await keyboard.press('Enter');
  await opened(LEADER);
  await keys.row(LEADER).waitFor();
  await keyboard.press('Control+p');
  await option(`${LEADER} Recently opened`).waitFor();
  await field.fill('url');
  await option('/app/url').click();
  await opened('/app/url');
});

it('completes a path by keyboard and by mouse, and leaves Enter and Escape to the dialog', async () => {
  await keyboard.press('Control+i');
  await keyboard.fill(keys.newField('Key'), '/se');
  await option('/service/ 1 key').waitFor();
  await keyboard.press('ArrowDown', 'Enter');
  await option('/service/batman/ 1 key').click();
  await option(LEADER).waitFor();
  await keyboard.press('ArrowDown', 'Escape');
  await option(LEADER).waitFor({ state: 'detached' });
  await keyboard.type('l');
  await option(LEADER).waitFor();
  await keyboard.press('Enter');
  await opened('/service/batman/l');
  await keys.newDialog.waitFor({ state: 'detached' });
  await keyboard.press('Control+i');
  await keyboard.fill(keys.newField('Key'), '/service/batman/');
  await option(LEADER).waitFor();
  await keyboard.press('Escape');
  await keys.newDialog.waitFor({ state: 'detached' });
});

it('searches decoded values, opens a hit and saves the search, by keyboard', async () => {
  await keyboard.press('Control+Shift+F');
  await focused(sought());
  await keyboard.type('postgres');
  await keyboard.tabTo(pane().getByRole('radio', { name: 'Keys' }));
  await keyboard.press('ArrowRight');
  await focused(pane().getByRole('radio', { name: 'Values' }));
  await keyboard.press('Space');
  await keyboard.fill(pane().getByRole('combobox', { name: 'Under the prefix' }), '/app/');
  await keyboard.press('Enter');
  await says('2 hits in 2 keys. Read at revision');
  await says('Postgres 16');
  await says('postgres://ann:••••••••@db');
  await keyboard.activate(button('Save this search…'));
  await focused(page.getByRole('textbox', { name: 'Name' }));
  await keyboard.press('Enter');
  await focused(button('Save this search…'));
  await keyboard.press('Control+Shift+F', 'ArrowDown', 'Enter');
  await opened('/app/packed');
  await keyboard.press('Control+Shift+F', 'Escape');
  await pane().waitFor({ state: 'detached' });
  await keyboard.command('Saved search: postgres');
  await says('2 hits in 2 keys.');
});

it('has the search again after a reload, and filters it, by mouse', async () => {
  await page.reload();
  await says('2 hits in 2 keys.');
  expect(await sought().inputValue()).toBe('postgres');
  await button('Filters').click();
  await pane().getByLabel('Maximum bytes').fill('-1');
  await says('Type a whole number');
  await pane().getByLabel('Maximum bytes').fill('30');
  await button('Search').click();
  await says('1 hit in 2 keys.');
  await option('/app/url').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Reveal in tree' }).click();
  await keys.row('/app/url').waitFor();
  await bookmarks().getByRole('button', { name: 'postgres', exact: true }).click();
  await says('2 hits in 2 keys.');
});

it('refuses a wrong regular expression, stops a catastrophic one, and runs the next', async () => {
  await pane().getByRole('combobox', { name: 'Under the prefix' }).fill('');
  await pane().getByRole('radio', { name: 'Keys' }).click();
  await pane().getByRole('combobox', { name: 'How to match' }).click();
  await option('Regex').click();
  for (const [text, said] of [
    ['(z+', 'is not valid: Unterminated group.'],
    ['(z+)+$', 'was stopped after 1 s'],
    [`${'(a?|b?)'.repeat(34)}cdef`, 'was stopped after 5 s'],
    ['z+!$', '1 hit in 5 keys.'],
  ] as const) {
    await sought().fill(text);
    await button('Search').click();
    await says(said);
  }
  await button('Close the search').click();
});

it('counts down the lease that a bookmarked key has now, in every window', async () => {
  await keyboard.press('Control+p');
  await option(LEADER).click();
  await opened(LEADER);
  await keyboard.command('Add or remove bookmark');
  const other = await app.newWindow();
  await new KeysView(other).open();
  const row = bookmarks(other).getByRole('listitem').filter({ hasText: LEADER });
  await row.waitFor();
  const [, lease = ''] = (await etcdctl('lease', 'grant', '600')).split(' ');
  await etcdctl('put', LEADER, 'postgres1', `--lease=${lease}`);
  await row.getByText(/9 min/).waitFor();
  await etcdctl('lease', 'revoke', lease);
  await row.getByText('does not exist').waitFor();
  await row.getByRole('button', { name: 'Remove bookmark' }).click();
  await bookmarks().getByText(LEADER).waitFor({ state: 'detached' });
});

it('goes to a key from the palette, by mouse', async () => {
  await page
    .getByRole('banner')
    .getByRole('button', { name: /command/i })
    .click();
  await option('Go to key…').click();
  await option('/app/packed').click();
  await opened('/app/packed');
});

it('stops a long search by mouse and by keyboard, and runs the next', { tags: ['long'] }, async () => {
  // Together they inflate to 30 GB, which takes minutes.
  const value = gzipSync(gzipSync('a b '.repeat(3_750_000)));
  await putAll(
    endpoint,
    Array.from({ length: 2000 }, (_, n) => [`/large/${n}`, value] as const),
  );
  await bookmarks().getByRole('button', { name: 'postgres', exact: true }).click();
  const prefix = pane().getByRole('combobox', { name: 'Under the prefix' });
  const stop = pane().getByRole('button', { name: 'Stop' });
  for (const press of [() => stop.click(), () => keyboard.activate(stop)]) {
    await says('2 hits in 2 keys.');
    await keyboard.fill(prefix, '/large/\n');
    await press();
    await says('Stopped with');
    await focused(sought());
    await keyboard.fill(prefix, '/app/\n');
  }
  await says('2 hits in 2 keys.');
});
