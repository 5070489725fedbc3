import { type Screen, seen } from './screens';
import { ClusterView } from './views/cluster-view';

/** "Connect" and "Export as…" for the local cluster that is shown. */
export const snippetScreens: readonly Screen[] = [
  {
    name: 'connect-program',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'Connect', exact: true }).click();
      await page.getByRole('radio', { name: 'Go' }).click();
      await seen(page, 'package main');
    },
  },
  {
    name: 'export-cluster',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await new ClusterView(page).choose('Export as…');
      await seen(page, 'services:');
    },
  },
];
