import type { Page } from 'playwright-core';
import { silentLog } from '../../src-main/base/log';
import { put } from '../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../src-main/etcd/client/client';
import { Maintenance } from '../../src-main/etcd/gen/maintenance_pb';
import { startCluster, type TestCluster } from './etcd/etcd';
import { button, type Screen, seen } from './screens';
import { ConnectionView } from './views/connection-view';

const QUOTA = 8 * 2 ** 20;

/** The members must commit each write at once, so that their size is current. */
async function fill({ endpoints }: TestCluster): Promise<void> {
  const client = new EtcdClient({ endpoints, log: silentLog });
  const isRoomy = async (endpoint: string) =>
    Number((await client.callAt(endpoint, Maintenance.method.status, {})).dbSize) < 0.82 * QUOTA;
  try {
    for (let at = 0; (await Promise.all(endpoints.map(isRoomy))).includes(true); at++)
      await put(client, { key: Buffer.from(`/reports/${at % 24}`), value: Buffer.alloc(50_000, 'x') });
  } finally {
    client.dispose();
  }
}

/** Starts a cluster of three with a quota of 8 MiB, fills over 80 % of it mostly with history, and connects the window to it. */
export async function connectNearlyFull(page: Page): Promise<TestCluster> {
  const flags = [`--quota-backend-bytes=${QUOTA}`, '--backend-batch-limit=1'];
  const cluster = await startCluster({ size: 3, flags });
  try {
    await fill(cluster);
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
