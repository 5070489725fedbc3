import type { Page } from 'playwright-core';
import { button, type Screen } from './screens';
import { openArea } from './views/area';
import { ClusterView } from './views/cluster-view';

const CHANGES_WITHIN_MS = 120_000;

/** Opens "Upgrade etcd…", and chooses the newest etcd but the cluster's own. */
async function chooseOther(page: Page): Promise<void> {
  await new ClusterView(page).choose('Upgrade etcd…');
  await page.getByRole('dialog').getByRole('combobox').click();
  await page.getByRole('option', { selected: false }).first().click();
  await page.getByRole('dialog').getByText('hands over its leadership').waitFor();
}

/** A cluster of three that goes down by one version and up again. Needs two etcds, and no cluster before it. */
export const upgradeScreens: readonly Screen[] = [
  {
    name: 'downgrade',
    show: async ({ page }) => {
      const view = new ClusterView(page);
      await openArea(page, 'Cluster');
      await view.createWithOneClick();
      await view.untilLed(3);
      await chooseOther(page);
    },
  },
  {
    name: 'downgrade-running',
    show: async ({ page }) => {
      await button(page, 'Downgrade').click();
      await page
        .getByText(/^(Taking|Took) .* to etcd/)
        .first()
        .waitFor();
    },
  },
  {
    name: 'upgrade',
    show: async ({ page }) => {
      await page
        .getByText(/^Took .* to etcd/)
        .first()
        .waitFor({ timeout: CHANGES_WITHIN_MS });
      await button(page, 'Dismiss').click();
      await chooseOther(page);
    },
  },
  {
    name: 'old-data-folders',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      const view = new ClusterView(page);
      await button(page, 'Stop cluster').click();
      await page
        .getByRole('button', { name: /^Start( cluster)?$/ })
        .first()
        .waitFor();
      await view.choose('Recover from one node…');
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^Recover/ })
        .click();
      await page.getByRole('dialog').waitFor({ state: 'detached', timeout: CHANGES_WITHIN_MS });
      await page.getByRole('tab', { name: 'Storage' }).click();
      await page.getByRole('table', { name: 'Old data folders' }).scrollIntoViewIfNeeded();
    },
  },
];
