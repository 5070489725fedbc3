import type { Page } from 'playwright-core';
import { button, type Screen, seen } from './screens';
import { ClusterView } from './views/cluster-view';

async function upload(page: Page, yaml: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Upload a file…').click();
  await (await chooser).setFiles({ name: 'quorate.yaml', mimeType: 'text/yaml', buffer: Buffer.from(yaml) });
}

const SHOP = `name: "2027"
nodes: 1
keys: { /db/password: hunter2hunter2 }
roles: { r1: [{ prefix: /db/, access: read }] }
users: { u1: { password: { env: U1_PASSWORD }, roles: [r1] } }`;

/** Opens a cluster file from the first screen of a browser, and saves its cluster. */
export const clusterFileScreens: readonly Screen[] = [
  {
    name: 'cluster-file-problems',
    show: async ({ page }) => {
      await button(page, 'Open a cluster file…').click();
      await upload(page, 'nodes: 12\nn1: 3');
      await seen(page, 'must be at most 9');
    },
  },
  {
    name: 'cluster-file',
    show: async ({ page }) => {
      await upload(page, SHOP);
      await page.getByLabel('Password for U1_PASSWORD').fill('secret');
    },
  },
  {
    name: 'cluster-file-save',
    show: async ({ page }) => {
      await button(page, 'Build cluster').click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await new ClusterView(page).choose('Save as file…');
      await page.getByRole('switch', { name: 'Include keys' }).click();
      await seen(page, 'These keys hold secrets');
    },
  },
];
