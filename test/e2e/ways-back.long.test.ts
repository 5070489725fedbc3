import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type App, launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { TestHome } from '../support/app/home';
import { etcdFolders, firstEtcd } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { openArea } from '../support/views/area';
import { ClusterView } from '../support/views/cluster-view';
import { WatchView } from '../support/views/watch-view';

/** The others join one after the other, and each takes at least the 5 s that etcd wants. */
const RECOVERS_WITHIN_MS = 60_000;

/** Three nodes that are broken for good, and brought back to three healthy ones from the window alone. */
describe('a broken cluster is whole again', () => {
  const [etcd] = etcdFolders();
  let home: TestHome;
  let app: App;
  let view: ClusterView;

  const dialog = () => app.page.getByRole('dialog');
  const details = (node: string) => app.page.getByRole('region', { name: `Node ${node}` });
  const waysBack = () => app.page.getByRole('region', { name: 'Ways back' });
  async function fromMenu(node: string, action: string): Promise<void> {
    await view.card(node).click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: action }).click();
  }
  const untilDown = (node: string) =>
    view.untilRing(
      `${node} is down, and another one leads`,
      (ring) =>
        ring.some(({ name, role }) => name === node && role === 'down') &&
        ring.some(({ role }) => role === 'leader'),
    );
  async function damage(node: string, how: 'Copy' | 'Go back' | 'Delete data'): Promise<void> {
    await fromMenu(node, 'Damage its data…');
    await dialog().getByRole('button', { name: how }).click();
    if (how === 'Copy') {
      await dialog().getByText('start it on the copy of').waitFor();
      await dialog().getByRole('button', { name: 'Close' }).first().click();
    }
    await dialog().waitFor({ state: 'detached' });
  }
  async function replace(node: string): Promise<void> {
    await fromMenu(node, 'Replace…');
    await dialog().getByRole('button', { name: 'Delete its data and replace it' }).click();
    await dialog().waitFor({ state: 'detached' });
    await view.untilLed(3);
  }

  /** Asks these nodes; all by default. */
  function etcdctl(args: readonly string[], nodes?: readonly string[]): Promise<string> {
    const asked = nodesIn(home).filter(({ name }) => nodes?.includes(name) ?? true);
    const endpoints = asked.map(({ clientPort }) => `http://127.0.0.1:${clientPort}`);
    return etcdctlAt(etcd?.folder ?? '', endpoints)(...args);
  }
  const put = (key: string, ...nodes: string[]) =>
    etcdctl(['put', key, 'acknowledged'], nodes.length > 0 ? nodes : undefined);
  /** The keys that a node has itself. */
  async function keysOf(node: string): Promise<readonly string[]> {
    const text = await etcdctl(['get', '--prefix', '', '--keys-only', '--consistency=s'], [node]);
    return text.split('\n').filter((line) => line !== '');
  }

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home);
    view = new ClusterView(app.page);
    await view.createCustomised({ nodes: 3, quotaMiB: 64 });
    await view.untilLed(3);
  });
  afterAll(() => home.dispose());

  it('after a disk died: the node says that its data is gone, and is replaced', async () => {
    await put('before the disk died');
    await damage('n3', 'Delete data');
    await untilDown('n3');
    await app.page.getByRole('option', { name: /^n3.*data missing/ }).waitFor();
    await put('while the disk was dead', 'n1', 'n2');
    await view.act('Start', 'n3');
    await details('n3').getByText('The data of node n3 is gone').waitFor();
    await details('n3').getByText('choose “Replace…” in the node’s menu').waitFor();
    await replace('n3');
    expect(await keysOf('n3')).toEqual(['before the disk died', 'while the disk was dead']);
  });

  it('after a wrong restore: the node says that its data is older, and is replaced', async () => {
    const { leader } = await view.untilLed(3);
    // A leader would hand over first, and then get what it lacks without a word.
    const node = leader === 'n3' ? 'n2' : 'n3';
    await damage(node, 'Copy');
    for (const key of ['later 1', 'later 2', 'later 3']) await put(key);
    await damage(node, 'Go back');
    await untilDown(node);
    await view.card(node).click();
    await details(node).getByText('Its data is older than what it had promised to the others').waitFor();
    await details(node).getByText('choose “Replace…” in its menu').waitFor();
    await replace(node);
    expect(await keysOf(node)).toEqual(expect.arrayContaining(['later 1', 'later 2', 'later 3']));
  });

  it('after most nodes were lost: what the one that is left had is kept, and the dialog says what is not', async () => {
    await put('known to all');
    const before = await keysOf('n2');
    await fromMenu('n2', 'Kill');
    await untilDown('n2');
    await put('unknown to n2', 'n1', 'n3');
    for (const node of ['n1', 'n3']) await damage(node, 'Delete data');
    await view.act('Start', 'n2');
    await view.story.getByText('writes are refused').waitFor();
    await waysBack().getByRole('button', { name: 'Recover from one node…' }).click();
    await dialog().getByRole('radio', { name: 'n2' }).click();
    await dialog()
      .getByText('Writes that n2 did not have are no longer in the cluster, even if they were acknowledged.')
      .waitFor();
    await dialog().getByRole('button', { name: 'Recover from n2' }).click();
    await dialog().waitFor({ state: 'detached', timeout: RECOVERS_WITHIN_MS });
    await view.untilLed(3);
    for (const node of ['n1', 'n2', 'n3']) expect(await keysOf(node)).toEqual(before);
    expect(before).toContain('known to all');
    expect(await waysBack().count()).toBe(0);
  });

  it('after all data was lost: a snapshot is restored, and the dialog says what is in it and what is not', async () => {
    const file = join(home.folder, 'saved.db');
    const before = await keysOf('n1');
    await etcdctl(['snapshot', 'save', file], ['n1']);
    await put('later than the snapshot');
    for (const node of ['n1', 'n2', 'n3']) await damage(node, 'Delete data');
    await view.act('Start', 'n1');
    await details('n1').getByText('choose “Restore a snapshot…” in the cluster’s menu').waitFor();
    await waysBack().getByRole('button', { name: 'Restore a snapshot…' }).click();
    const path = dialog().getByLabel('Snapshot file', { exact: true });
    const read = dialog().getByRole('button', { name: 'Read the file' });
    await path.fill(join(home.folder, 'none.db'));
    await read.click();
    await dialog().getByRole('alert').getByText('none.db').waitFor();
    await path.fill(file);
    await read.click();
    await dialog().getByText(`${before.length} keys at revision`).waitFor();
    await dialog()
      .getByText(/^The cluster loses every write that is not in this file/)
      .waitFor();
    await dialog().getByRole('button', { name: 'Replace all keys' }).click();
    await dialog().getByText('of 3 nodes are members and up').waitFor();
    await dialog().waitFor({ state: 'detached', timeout: RECOVERS_WITHIN_MS });
    await view.untilLed(3);
    for (const node of ['n1', 'n2', 'n3']) expect(await keysOf(node)).toEqual(before);
  });

  it('and the watch log keeps the end of a revision that does not fit', async () => {
    const watch = new WatchView(app.page);
    await watch.open();
    await watch.watchEverything();
    await put('raised');
    const revision = watch.event('PUT', 'raised').getByText(/^[\d,]+$/);
    const cutOff = await revision.evaluate((cell) => {
      // An old etcd cannot raise its revisions by a billion, so the cell is made too narrow for any.
      cell.style.maxWidth = '3px';
      const digits = new Range();
      digits.selectNodeContents(cell);
      return digits.getBoundingClientRect().right - cell.getBoundingClientRect().right;
    });
    expect(cutOff).toBeLessThan(1);
  });
});

/** Opens a window of its own with a running cluster of one node. */
async function singleNode() {
  const home = await TestHome.make();
  onTestFinished(() => home.dispose());
  const { page } = await launch(home);
  const view = new ClusterView(page);
  await view.createCustomised({ nodes: 1, quotaMiB: 64 });
  await view.untilLed(1);
  return { page, view };
}

it('a single node that lost its quorum to a member that never started is recovered with its keys', async () => {
  const { page, view } = await singleNode();
  const etcdctl = etcdctlAt(firstEtcd().folder, await view.endpoints());
  await etcdctl('put', 'before', 'kept');
  await etcdctl('member', 'add', 'absent', '--peer-urls=http://127.0.0.1:1');
  const waysBack = page.getByRole('region', { name: 'Ways back' });
  await waysBack.getByRole('button', { name: 'Recover from one node…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Recover from n1' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached', timeout: RECOVERS_WITHIN_MS });
  await view.untilLed(1);
  expect(await etcdctl('get', 'before', '--print-value-only')).toContain('kept');
});

it('a stopped node is restored from its own database', async () => {
  const { page, view } = await singleNode();
  const etcdctl = etcdctlAt(firstEtcd().folder, await view.endpoints());
  await etcdctl('put', 'before', 'kept');
  await view.act('Stop', 'n1');
  await view.story.getByText('Their data is kept').waitFor();
  await view.choose('Restore a snapshot…');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox', { name: 'Or a node’s database' }).click();
  await page.getByRole('option', { name: 'n1/data' }).click();
  await dialog.getByText('1 key at revision 2').waitFor();
  await dialog.getByRole('button', { name: 'Replace all keys' }).click();
  await dialog.waitFor({ state: 'detached', timeout: RECOVERS_WITHIN_MS });
  expect(await etcdctl('get', 'before', '--print-value-only')).toContain('kept');
});

it('a stopped node whose data was deleted does not say that its data is kept', async () => {
  const { page, view } = await singleNode();
  await view.act('Stop', 'n1');
  await view.story.getByText('Their data is kept').waitFor();
  await view.card('n1').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Damage its data…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete data' }).click();
  await page.getByRole('region', { name: 'Node n1' }).getByText('Its data is missing').waitFor();
  await page.getByRole('region', { name: 'Ways back' }).getByText('Restore a snapshot…').waitFor();
  expect(await page.getByRole('main').innerText()).not.toMatch(/data is kept|Replace…/);
  await openArea(page, 'Keys');
  await page.getByText('The data of all its nodes is missing').waitFor();
});
