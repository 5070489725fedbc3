import type { Locator, Page } from 'playwright-core';
import { Keyboard } from './app/keyboard';
import type { Screen } from './screens';
import { openArea } from './views/area';
import { ClusterView } from './views/cluster-view';

/** Clusters of five and nine nodes in trouble, and the dialogs that break and mend them. */
export const largeClusterScreens: readonly Screen[] = [
  {
    name: 'five-workload',
    show: async ({ page }) => {
      await openArea(page, 'Cluster');
      await create(page, 5);
      await button(page, 'Start workload…').click();
      await button(dialogOf(page), 'Start').click();
      await page
        .getByText(/^[1-9]\d* operations?\/s$/)
        .first()
        .waitFor();
      await button(page, 'Kill leader').click();
      await page.getByText(/^[1-9][\d,]* failed: /).waitFor();
    },
  },
  {
    name: 'five-no-quorum',
    show: async ({ page }) => {
      await new Keyboard(page).command('Stop workload');
      await page.getByText(/operations acknowledged in /).waitFor();
      await button(page, 'Close the workload').click();
      const view = new ClusterView(page);
      for (const { name } of (await view.ring()).filter(({ role }) => role === 'follower').slice(0, 2))
        await view.act('Kill', name);
      await view.story.getByText('no quorum, writes are refused').waitFor();
    },
  },
  { name: 'recover', show: ({ page }) => new ClusterView(page).choose('Recover from one node…') },
  {
    name: 'restore',
    show: async ({ page }) => {
      await leaveDialog(page);
      await new ClusterView(page).choose('Restore a snapshot…');
    },
  },
  {
    name: 'node-add',
    show: async ({ page }) => {
      await leaveDialog(page);
      await button(page, 'Start stopped nodes').click();
      const view = new ClusterView(page);
      await view.untilLed(5);
      await view.choose('Add a node…');
    },
  },
  { name: 'node-remove', show: ({ page }) => fromMenu(page, 'n5', 'Remove from the cluster…') },
  { name: 'node-replace', show: ({ page }) => fromMenu(page, 'n5', 'Replace…') },
  { name: 'node-ports', show: ({ page }) => fromMenu(page, 'n5', 'Change ports…') },
  { name: 'node-data', show: ({ page }) => fromMenu(page, 'n5', 'Damage its data…') },
  {
    name: 'five-cut-off',
    show: async ({ page }) => {
      await fromMenu(page, 'n5', 'Cut off');
      await new ClusterView(page).story.getByText('4 of 5 reach each other').waitFor();
    },
  },
  {
    name: 'five-split-dialog',
    show: async ({ page }) => {
      await button(page, 'Heal').click();
      await new ClusterView(page).choose('Split…');
    },
  },
  {
    name: 'five-split',
    show: async ({ page }) => {
      await button(dialogOf(page), 'Split').click();
      await new ClusterView(page).story.getByText('3 of 5 reach each other').waitFor();
    },
  },
  {
    name: 'nine-cut-off',
    show: async ({ page }) => {
      await button(page, 'Stop cluster').click();
      await button(page, 'Start').waitFor();
      const { leader } = await create(page, 9);
      await fromMenu(page, leader, 'Cut off');
      await new ClusterView(page).story.getByText('8 of 9 reach each other').waitFor();
    },
  },
  {
    name: 'nine-split',
    show: async ({ page }) => {
      await button(page, 'Heal').click();
      const view = new ClusterView(page);
      await view.untilLed(9);
      await view.choose('Split…');
      for (const [index, group] of ['A', 'B', 'C'].entries())
        for (const node of [1, 2, 3])
          await dialogOf(page)
            .getByLabel(`Group of n${3 * index + node}`)
            .getByRole('radio', { name: group, exact: true })
            .click();
      await button(dialogOf(page), 'Split').click();
      // Nine nodes that stand for election again and again keep a small machine busy.
      await view.story.getByText('no quorum, writes are refused').waitFor({ timeout: 60_000 });
    },
  },
];

async function create(page: Page, nodes: number) {
  await new Keyboard(page).command('New cluster…');
  const dialog = dialogOf(page);
  await dialog.getByRole('radio', { name: 'Other' }).click();
  await dialog.getByLabel('Number of nodes').fill(String(nodes));
  await button(dialog, 'Create').click();
  await dialog.waitFor({ state: 'detached' });
  return new ClusterView(page).untilLed(nodes);
}

/** Chooses an entry of a node's menu, after the dialog that is open. */
async function fromMenu(page: Page, node: string, entry: string): Promise<void> {
  await leaveDialog(page);
  await new ClusterView(page).card(node).click({ button: 'right' });
  await page.getByRole('menuitem', { name: entry }).click();
}

async function leaveDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await dialogOf(page).waitFor({ state: 'detached' });
}

function dialogOf(page: Page): Locator {
  return page.getByRole('dialog');
}

function button(within: Page | Locator, name: string): Locator {
  return within.getByRole('button', { name, exact: true }).first();
}
