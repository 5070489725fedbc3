import type { Page } from 'playwright-core';
import { startCluster, type TestCluster } from './etcd/etcd';
import { button, type Screen, seen } from './screens';
import { ConnectionView } from './views/connection-view';

/** Starts a cluster of three with a quota of 8 MiB, fills over 80 % of it mostly with history, and connects the window to it. */
export async function connectNearlyFull(page: Page): Promise<TestCluster> {
  const cluster = await startCluster({ size: 3, flags: [`--quota-backend-bytes=${8 * 2 ** 20}`] });
  try {
    for (let at = 0; at < 66; at++)
      await cluster.etcdctl(['put', `/reports/${at % 12}`, 'x'.repeat(100_000)]);
    const connections = new ConnectionView(page);
    await connections.openNew();
    await connections.type({ Name: 'reports', Endpoints: cluster.endpoints.join('\n') });
    await connections.saveAndConnect();
    return cluster;
  } catch (error) {
    await cluster.dispose();
    throw error;
  }
}

let shown: TestCluster | undefined;

/** The Storage tab of a cluster that is nearly full, and its dialogs. Leaves a connection whose cluster is gone. */
export const storageScreens: readonly Screen[] = [
  {
    name: 'storage',
    show: async ({ page }) => {
      shown = await connectNearlyFull(page);
      await page.getByRole('tab', { name: 'Storage' }).click();
      await seen(page, 'estimates from the scan');
    },
  },
  {
    name: 'storage-compact',
    show: async ({ page }) => {
      await button(page, 'Compact…').click();
      await seen(page, 'will be lost');
    },
  },
  {
    name: 'storage-defragment',
    show: async ({ page }) => {
      await button(page, 'Compact').click();
      await seen(page, 'Discarded the history');
      await button(page, 'Defragment…').click();
      await seen(page, 'This releases about');
    },
  },
  {
    name: 'storage-unhealthy',
    show: async ({ page }) => {
      await shown?.node('n2').kill();
      await seen(page, 'Defragment anyway');
    },
  },
  {
    name: 'storage-unreachable',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await shown?.dispose();
      await page
        .getByRole('img', { name: /of 8 MiB/ })
        .first()
        .waitFor({ state: 'detached' });
    },
  },
];
