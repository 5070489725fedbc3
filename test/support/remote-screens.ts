import type { Page } from 'playwright-core';
import { Keyboard } from './app/keyboard';
import { button, type Screen, screens, seen } from './screens';
import { openArea } from './views/area';
import { ConnectionView } from './views/connection-view';
import { KeysView } from './views/keys-view';

const routes = [
  'SSH',
  'The system’s ssh',
  'SOCKS5 proxy',
  'HTTP proxy',
  'kubectl port-forward',
  'Kubernetes node',
];

/** From an empty data folder: history, transactions, import, Access, routes, and a guarded connection to the new cluster. */
export const remoteScreens: readonly Screen[] = [
  ...screens.slice(0, screens.findIndex(({ name }) => name === 'cluster') + 1),
  {
    name: 'history',
    show: async ({ page, etcdctl }) => {
      for (const mode of ['calm', 'loud']) await etcdctl('put', 'mode', mode);
      const keys = new KeysView(page);
      await keys.open();
      await keys.show('mode');
      await page.getByRole('tab', { name: 'History' }).click();
      await page.getByRole('listbox', { name: 'Versions of mode' }).getByRole('option').nth(1).click();
    },
  },
  {
    name: 'deleted-keys',
    show: async ({ page, etcdctl }) => {
      await etcdctl('put', 'gone', '1');
      await etcdctl('del', 'gone');
      await new Keyboard(page).command('Deleted keys…');
      await button(page, 'Restore all…').waitFor();
    },
  },
  {
    name: 'transaction',
    show: async ({ page }) => {
      await closeDialog(page);
      await new Keyboard(page).command('Transaction');
      const dialog = page.getByRole('dialog', { name: /^Transaction/ });
      for (const name of ['Comparison 1', 'Then, operation 1', 'Else, operation 1'])
        await dialog.getByRole('group', { name }).getByLabel('Key', { exact: true }).fill('mode');
      await page.keyboard.press('Control+Enter');
      await dialog.getByRole('region', { name: 'Result' }).getByText('Failed', { exact: true }).waitFor();
    },
  },
  {
    name: 'import',
    show: async ({ page }) => {
      await closeDialog(page);
      const dataTransfer = await page.evaluateHandle(() => {
        const dragged = new DataTransfer();
        dragged.items.add(new File(['db:\n  port: 80\n  host: db1\n'], 'shop.yml'));
        return dragged;
      });
      await page.getByRole('tree').dispatchEvent('dragenter', { dataTransfer });
      await page.getByText('Drop the file to import its keys').dispatchEvent('drop', { dataTransfer });
      await seen(page, 'The file has 2 keys');
    },
  },
  {
    name: 'import-review',
    show: async ({ page }) => {
      await button(page, 'Review…').click();
      await page.getByRole('button', { name: /^Import 2 keys/ }).waitFor();
    },
  },
  {
    name: 'access',
    show: async ({ page, etcdctl }) => {
      await closeDialog(page);
      await etcdctl('role', 'add', 'shop');
      await etcdctl('role', 'grant-permission', 'shop', 'read', 'shop/', '--prefix');
      await etcdctl('user', 'add', 'shop:secret');
      await etcdctl('user', 'grant-role', 'shop', 'shop');
      await openArea(page, 'Access');
      await page.getByRole('option', { name: /^shop/ }).click();
      await page.getByRole('list', { name: 'What can this user do?' }).waitFor();
    },
  },
  {
    name: 'access-roles',
    show: async ({ page }) => {
      await page.getByRole('tab', { name: /^Roles/ }).click();
      await page.getByRole('option', { name: /^shop/ }).click();
    },
  },
  {
    name: 'access-turn-on',
    show: async ({ page }) => {
      await button(page, 'Turn authentication on…').click();
      await page.getByRole('dialog').waitFor();
    },
  },
  {
    name: 'connection-advanced',
    show: async ({ page }) => {
      await closeDialog(page);
      await new Keyboard(page).command('New connection…');
      await page.getByRole('dialog').getByRole('button', { name: 'Advanced' }).click();
    },
  },
  ...routes.map((route, index): Screen => ({
    name: `route-${index + 1}`,
    show: ({ page }) => new ConnectionView(page).choose('Connect through', route),
  })),
  {
    name: 'guard-locked',
    show: async ({ page, etcdctl }) => {
      const [, endpoint = ''] =
        /"clientURLs":\["(.*?)"/.exec(await etcdctl('member', 'list', '-w', 'json')) ?? [];
      const connections = new ConnectionView(page);
      await connections.choose('Connect through', 'Nothing (direct)');
      await connections.choose('Access', 'Read-only');
      await connections.type({ Name: 'production', Endpoints: endpoint });
      await connections.saveAndConnect();
      const keys = new KeysView(page);
      await keys.open();
      await keys.show('mode');
    },
  },
  {
    name: 'guard-question',
    show: async ({ page }) => {
      await button(page, 'Unlock for 10 minutes').click();
      await seen(page, /^Unlocked for/);
      await new KeysView(page).type('quiet');
      await page.keyboard.press('Control+s');
      await page.getByRole('dialog', { name: 'Write this key?' }).waitFor();
    },
  },
];

async function closeDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}
