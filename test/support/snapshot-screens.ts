import type { Page } from 'playwright-core';
import type { Screen } from './screens';
import { openArea } from './views/area';
import { KeysView } from './views/keys-view';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();

/** Backs up the cluster that is shown, and opens its latest backup. */
export async function backUpAndOpen(page: Page): Promise<void> {
  await openArea(page, 'Cluster');
  await page.getByRole('tab', { name: 'Storage' }).click();
  await page.getByRole('region', { name: 'Backups' }).getByRole('button', { name: 'Back up…' }).click();
  await click(page, 'Back up');
  await click(page, 'Show backups');
  await page.getByRole('region', { name: 'Backups' }).getByRole('button', { name: /^Open/ }).first().click();
  await page.getByRole('region', { name: 'Snapshot', exact: true }).waitFor();
}

/** A backup of the running cluster, opened as a snapshot. They end on that cluster again. */
export const snapshotScreens: readonly Screen[] = [
  {
    name: 'snapshot',
    show: async ({ page, etcdctl }) => {
      await etcdctl('put', '/app/config/limits', '{"connections": 200, "uploadMiB": 25}');
      await backUpAndOpen(page);
      const keys = new KeysView(page);
      await keys.expandAll();
      await keys.show('/app/config/limits');
    },
  },
  {
    name: 'snapshot-file',
    show: async ({ page }) => {
      await openArea(page, 'Cluster');
      await page.getByRole('region', { name: 'About this snapshot' }).waitFor();
    },
  },
  {
    name: 'snapshot-closed',
    show: async ({ page }) => {
      await click(page, 'Close snapshot');
      await page.getByRole('tab', { name: 'Overview' }).click();
    },
  },
];
