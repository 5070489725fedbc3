import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { ContentsView } from '../../support/keys/contents-view';
import { ConnectionView } from '../../support/views/connection-view';
import { KeysView } from '../../support/views/keys-view';
import { WatchView } from '../../support/views/watch-view';

let home: TestHome;
let cluster: TestCluster;
let page: Page;
let view: ContentsView;

const etcdctl = (...args: string[]) => cluster.etcdctl(args);
const stored = async (prefix: string) =>
  (await etcdctl('get', '--prefix', prefix)).split(/\s+/).filter(Boolean);
const revision = async () => /"revision":(\d+)/.exec(await etcdctl('get', 'x', '-w', 'json'))?.[1] ?? '';
const apply = (name: string) => view.button(`Restore ${name} in Staging`).click();

beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
  ({ page } = await launch(home));
  view = new ContentsView(page);
  const connection = new ConnectionView(page);
  await connection.openNew();
  await connection.type({ Name: 'Staging', Endpoints: cluster.endpoints.join() });
  await connection.saveAndConnect();
  await connection.member('n1', 'leader').waitFor();
  await new KeysView(page).open();
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it('a value from before a deletion is restored from the history', async () => {
  for (const rps of [100, 200]) await etcdctl('put', '/limits', `{"rps":${rps},"password":"hunter2"}`);
  await etcdctl('del', '/limits');
  await etcdctl('put', '/limits', 'off');
  await view.goTo('key', '/limits');
  await view.button('Version 1: show history').click();
  const rows = page.getByRole('listbox', { name: 'Versions of /limits' }).getByRole('option');
  await rows.getByText('History begins here.').waitFor();
  await rows.filter({ hasText: '200' }).click();
  await page.getByRole('region', { name: /Version 1 at revision 2.*Version 2 at revision 3/ }).waitFor();
  expect(await page.locator('body').innerText()).not.toContain('hunter2');
  await view.click('Restore this value');
  await apply('1 key');
  await expect.poll(() => stored('/limits')).toEqual(['/limits', '{"rps":200,"password":"hunter2"}']);
  await expect.poll(() => rows.count()).toBe(6);
});

it('twelve deleted keys come back in three steps', { tags: ['long'] }, async () => {
  const pairs = Array.from({ length: 12 }, (_, at) => [`/gone/${10 + at}`, `v${at}`] as const);
  await putAll(cluster.endpoints[0] ?? '', pairs);
  await etcdctl('del', '--prefix', '/gone/');
  await new Keyboard(page).command('Deleted keys…');
  await view.click('Restore all…');
  await apply('12 keys');
  await expect.poll(() => stored('/gone/')).toEqual(pairs.flat());
});

it('a folder is shown and restored as it was, and a compaction is told', { tags: ['long'] }, async () => {
  for (const key of ['/app/a', '/app/b']) await etcdctl('put', key, 'old');
  const then = await revision();
  await etcdctl('del', '/app/a');
  for (const key of ['/app/b', '/app/c']) await etcdctl('put', key, 'new');
  await view.goTo('prefix', '/app/');
  const keyboard = new Keyboard(page);
  const field = page.getByRole('spinbutton', { name: 'Read-only: keys at revision' });
  const viewThen = async () => {
    await keyboard.command('View at revision…');
    await keyboard.fill(field, `${then}\n`);
    await page.getByText(`keys as of revision ${then}`).waitFor();
    await expect.poll(() => view.rows(2)).toEqual(['a|old', 'b|old']);
  };
  await viewThen();
  await view.table.getByRole('option').first().dblclick();
  await page.getByRole('textbox', { name: 'Value of /app/a' }).getByText('old').waitFor();
  await page.reload();
  await expect.poll(() => field.inputValue()).toBe(then);
  await view.goTo('prefix', '/app/');
  await view.button('Restore this folder…').first().click();
  await apply('3 keys');
  await expect.poll(() => stored('/app/')).toEqual(['/app/a', 'old', '/app/b', 'old']);
  await field.waitFor({ state: 'detached' });

  await viewThen();
  await etcdctl('compact', await revision());
  await page.getByText(`Revision ${then} has been compacted, so`).waitFor();
  await view.click('Back to now');
  await field.waitFor({ state: 'detached' });
});

it('a transaction is undone from a watch of only one of its keys', { tags: ['long'] }, async () => {
  for (const key of ['/t/in/a', '/t/out']) await etcdctl('put', key, 'old');
  const watch = new WatchView(page);
  await watch.open();
  await watch.type({ prefix: '/t/in/' });
  await watch.submit();
  await watch.value('Watching from revision').waitFor();
  await etcdctl('del', '--prefix', '/t/');
  await watch.event('DELETE', '/t/in/a').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Undo this transaction…' }).click();
  await page.getByText('1 key that this watch does not show').waitFor();
  await apply('2 keys');
  await expect.poll(() => stored('/t/')).toEqual(['/t/in/a', 'old', '/t/out', 'old']);

  await etcdctl('put', '/t/in/a', 'wrong');
  await etcdctl('compact', await revision());
  await watch.value('wrong').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Restore previous value…' }).click();
  await apply('1 key');
  await expect.poll(() => stored('/t/in/')).toEqual(['/t/in/a', 'old']);
});
