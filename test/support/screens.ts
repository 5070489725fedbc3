import type { Page } from 'playwright-core';
import { searchScreens } from './keys/search-screens';
import { folderDialogScreens } from './keys/folder-dialog-screens';
import { openArea } from './views/area';
import { ClusterView } from './views/cluster-view';
import { KeysView } from './views/keys-view';
import { TerminalView } from './views/terminal-view';
import { until } from './until';
import { WatchView } from './views/watch-view';

/** What a walk through the window can use. */
export interface Stage {
  readonly page: Page;
  readonly etcdctl: (...args: string[]) => Promise<string>;
}

/** One state of the window; `show` gets there from the previous screen. */
export interface Screen {
  readonly name: string;
  readonly show: (stage: Stage) => Promise<void>;
}

/** Every screen, with a cluster of three that is created, loses its leader, is filled, and stops. */
export const screens: readonly Screen[] = [
  { name: 'empty', show: ({ page }) => seen(page, 'A real etcd cluster, on this machine, in one click') },
  {
    name: 'create',
    show: async ({ page }) => {
      await button(page, 'Customise…').click();
      await page.getByRole('dialog').waitFor();
      await page
        .getByRole('dialog')
        .getByText(/Advanced/)
        .first()
        .click();
    },
  },
  {
    name: 'cluster',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      const view = new ClusterView(page);
      await view.createWithOneClick();
      await view.untilLed(3);
    },
  },
  {
    name: 'workload',
    show: async ({ page }) => {
      await button(page, 'Start workload…').click();
      await page.getByRole('dialog').getByText('More options').click();
    },
  },
  {
    name: 'cluster-links',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await new ClusterView(page).choose('Links…');
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('radio', { name: 'Slow down' }).click();
      await dialog.getByRole('button', { name: 'From n1 to n2' }).click();
      await dialog.getByText('200 ms').first().waitFor();
    },
  },
  {
    name: 'cluster-cut-off',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      const view = new ClusterView(page);
      const before = await view.untilLed(3);
      await view.card(before.leader).click({ button: 'right' });
      await page.getByRole('menuitem', { name: 'Cut off' }).click();
      await seen(page, `${before.leader} is cut off`);
      await view.untilRing('another leader', (ring) =>
        ring.some(({ name, role }) => role === 'leader' && name !== before.leader),
      );
    },
  },
  {
    name: 'cluster-split',
    show: async ({ page }) => {
      await button(page, 'Heal all links').click();
      const view = new ClusterView(page);
      await view.untilLed(3);
      await view.choose('Split…');
      await page.getByRole('dialog').getByRole('button', { name: 'Split', exact: true }).click();
      await view.story.getByText('2 of 3 reach each other').waitFor();
    },
  },
  {
    name: 'cluster-killed',
    show: async ({ page }) => {
      await button(page, 'Heal').click();
      const view = new ClusterView(page);
      await view.untilLed(3);
      await view.killAnyLeader();
      // Another election can follow the healing, so the victim is not known before the click.
      const ring = await view.untilRing('a killed node and a leader', (nodes) =>
        ['down', 'leader'].every((wanted) => nodes.some(({ role }) => role === wanted)),
      );
      await view.card(ring.find(({ role }) => role === 'leader')?.name ?? '').click();
    },
  },
  {
    name: 'cluster-no-quorum',
    show: async ({ page }) => {
      const view = new ClusterView(page);
      const leader = (await view.ring()).find(({ role }) => role === 'leader')?.name ?? '';
      await view.act('Pause', leader);
      await view.untilRing('a paused node and a candidate', (ring) =>
        ['paused', 'candidate'].every((wanted) => ring.some(({ role }) => role === wanted)),
      );
    },
  },
  {
    name: 'keys-empty',
    show: async ({ page }) => {
      const view = new ClusterView(page);
      const paused = (await view.ring()).find(({ role }) => role === 'paused')?.name ?? '';
      await view.act('Resume', paused);
      await button(page, 'Start stopped nodes').click();
      await view.untilLed(3);
      await new KeysView(page).open();
    },
  },
  {
    name: 'keys',
    show: async ({ page, etcdctl }) => {
      for (const [key, value] of sample) await etcdctl('put', key, value);
      const keys = new KeysView(page);
      await keys.row('/app/config/limits').or(keys.row('/app/, folder, 5 keys')).first().waitFor();
      await keys.expandAll();
      await keys.show('/app/config/limits');
    },
  },
  ...searchScreens,
  {
    name: 'keys-changed',
    show: async ({ page, etcdctl }) => {
      const keys = new KeysView(page);
      await keys.show('/app/config/color');
      await keys.type('the colour is teal');
      await etcdctl('put', '/app/config/color', 'the colour is orange');
      await seen(page, /^This key was changed/);
    },
  },
  {
    name: 'keys-conflict',
    show: async ({ page }) => {
      await new KeysView(page).save();
      await page.getByRole('dialog').waitFor();
    },
  },
  {
    name: 'keys-new',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await button(page, 'Discard').click();
      await page.getByRole('button', { name: 'New key…' }).first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('combobox', { name: 'Key', exact: true }).fill('/app/\\xZZ');
      await dialog.getByRole('button', { name: 'Create', exact: true }).click();
    },
  },
  ...folderDialogScreens,
  {
    name: 'keys-folder',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page
        .getByRole('treeitem', { name: /^\/app\/, folder/ })
        .first()
        .click();
    },
  },
  {
    name: 'keys-hex',
    show: async ({ page }) => {
      const keys = new KeysView(page);
      await keys.expandAll();
      await keys.show('plain');
      await page.getByRole('radio', { name: 'Hex' }).click();
    },
  },
  { name: 'watch-new', show: ({ page }) => new WatchView(page).open() },
  {
    name: 'watch',
    show: async ({ page, etcdctl }) => {
      const watch = new WatchView(page);
      await watch.watchEverything();
      for (const value of ['red', 'green', 'blue'])
        await etcdctl('put', '/app/config/color', `the colour is ${value}`);
      await etcdctl('put', '/app/users/grace', '{"name":"Grace","admin":true}');
      await etcdctl('del', '/app/users/ada');
      await watch.event('DELETE', '/app/users/ada').click();
    },
  },
  {
    name: 'watch-summary',
    show: async ({ page }) => {
      await button(page, 'Summary').click();
      await seen(page, 'Keys that change most');
      await button(page, 'Filter').click();
      await seen(page, 'Key pattern');
    },
  },
  {
    name: 'watch-save',
    show: async ({ page }) => {
      await button(page, 'Filter').click();
      await button(page, 'Save…').click();
      await page.getByRole('radio', { name: 'Keep all' }).click();
    },
  },
  {
    name: 'watch-new-alert',
    show: async ({ page }) => {
      for (const name of ['Save', 'Save with secrets', 'Alerts', 'New alert…'])
        await button(page, name).click();
      await page.getByLabel('Key pattern').fill('/jobs/*');
      await page.getByRole('switch', { name: 'Desktop notification' }).click();
    },
  },
  {
    name: 'watch-alerts',
    show: async ({ page, etcdctl }) => {
      await button(page, 'Save alert').click();
      await seen(page, 'Has not fired since Quorate started');
      for (const job of ['backup', 'report']) await etcdctl('put', `/jobs/${job}`, 'due');
      await page.getByText(/^Last fired/).waitFor();
    },
  },
  {
    name: 'watch-transaction',
    show: async ({ page, etcdctl }) => {
      await etcdctl('del', '--prefix', '/jobs/');
      await button(page, 'Transactions').click();
      await new WatchView(page).value('+1 more').click();
      await seen(page, 'Deleted value');
    },
  },
  {
    name: 'leases-empty',
    show: async ({ page }) => {
      await openArea(page, 'Leases');
      await seen(page, 'No leases');
    },
  },
  {
    name: 'leases',
    show: async ({ page, etcdctl }) => {
      const ids: string[] = [];
      for (const seconds of ['600', '90', '3600']) {
        const [, id = ''] = /lease ([0-9a-f]+)/.exec(await etcdctl('lease', 'grant', seconds)) ?? [];
        ids.push(id);
      }
      await etcdctl('put', '/services/web/1', '10.0.0.1', `--lease=${ids[0] ?? ''}`);
      await etcdctl('put', '/services/web/2', '10.0.0.2', `--lease=${ids[0] ?? ''}`);
      // Until all remaining times are known, rows change places, even under the pointer.
      const row = page.getByRole('option', { name: new RegExp(ids[0] ?? '') });
      await until('the lease and its keys are shown', async () => {
        if ((await row.getAttribute('aria-selected')) !== 'true') await row.click();
        return (await page.getByText('/services/web/2').count()) > 0;
      });
    },
  },
  {
    name: 'leases-revoke-listed',
    show: async ({ page }) => {
      await page.getByRole('button', { name: 'Revoke listed…' }).click();
      await page.getByLabel(/^Type \d+ to confirm/).waitFor();
    },
  },
  {
    name: 'leases-grant',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page
        .getByRole('button', { name: /^Grant/ })
        .first()
        .click();
      await page.getByRole('dialog').waitFor();
    },
  },
  {
    name: 'terminal',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      const terminal = new TerminalView(page);
      await terminal.openPanel();
      await terminal.readAloud();
      await terminal.type('etcdctl endpoint status -w table');
      // The lines of the table look different in each version of etcdctl.
      await terminal.shows('http://127.0.0.1:');
    },
  },
  { name: 'logs', show: ({ page }) => button(page, 'Logs').click() },
  {
    name: 'timeline',
    show: async ({ page }) => {
      await button(page, 'Timeline').click();
      await button(page, 'Zoom to this story').click();
    },
  },
  { name: 'commands', show: ({ page }) => button(page, 'etcdctl log').click() },
  {
    name: 'settings',
    show: async ({ page }) => {
      await button(page, 'Collapse the dock').click();
      await page.keyboard.press('Control+,');
      await page.getByRole('main', { name: 'Settings' }).waitFor();
    },
  },
  {
    name: 'palette',
    show: async ({ page }) => {
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').waitFor();
    },
  },
  {
    name: 'connections',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page
        .getByRole('button', { name: /^Connection/ })
        .first()
        .click();
      await page.getByRole('menuitem', { name: 'All connections…' }).click();
      await page.getByRole('dialog').getByRole('option', { name: /local/ }).click();
    },
  },
  {
    name: 'connection',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page
        .getByRole('button', { name: /^Connection/ })
        .first()
        .click();
      await page.getByRole('menuitem', { name: 'New connection…' }).click();
      const dialog = page.getByRole('dialog');
      await dialog
        .getByRole('textbox', { name: 'Endpoints' })
        .fill('http://127.0.0.1:9\nhttp://127.0.0.1:10');
      await dialog.getByRole('button', { name: 'Test', exact: true }).click();
      await seen(page, /of 2 endpoints? work/);
    },
  },
  {
    name: 'remote-dead',
    show: async ({ page }) => {
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('textbox', { name: 'Name' }).fill('staging');
      await dialog.getByRole('button', { name: 'Save and connect' }).click();
      await openArea(page, 'Cluster');
      await seen(page, 'No endpoint answers');
    },
  },
];

const sample = [
  ['/app/config/color', 'the colour is red'],
  ['/app/config/limits', '{"requests":100,"burst":5,"peers":["a","b"]}'],
  ['/app/users/ada', '{"name":"Ada"}'],
  ['/app/users/alan', '{"name":"Alan"}'],
  ['/app/users/', 'a key that is a folder, too'],
  ['/registry/pods/default/web-1', 'k8s'],
  ['plain', 'no slash at all'],
] as const;

export function button(page: Page, name: string) {
  return page.getByRole('button', { name, exact: true }).first();
}

export async function seen(page: Page, text: string | RegExp): Promise<void> {
  await until(`“${text}” is shown`, async () => (await page.getByText(text).count()) > 0);
}
