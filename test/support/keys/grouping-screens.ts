import type { Page } from 'playwright-core';
import type { Screen } from '../screens';
import { KeysView } from '../views/keys-view';

async function choose(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Folder delimiter/ }).click();
  await page.getByRole('menuitemcheckbox', { name }).click();
}

/** How the tree groups the sample keyspaces, which must be shown. Leaves its options as they were. */
export const groupingScreens: readonly Screen[] = [
  {
    name: 'tree-delimiters',
    async show({ page }) {
      await choose(page, 'Join chains of folders');
      await choose(page, 'Another, or several…');
      await page.getByRole('textbox', { name: 'Delimiters' }).fill('/ || |');
    },
  },
  {
    name: 'tree-grouped',
    async show({ page }) {
      await page.getByRole('textbox', { name: 'Delimiters' }).fill('/ ||');
      await page.getByRole('button', { name: 'Apply' }).click();
      await new KeysView(page).expandAll();
    },
  },
  {
    name: 'tree-plain',
    async show({ page }) {
      await choose(page, 'Join chains of folders');
      await choose(page, 'Folders end at /');
      await page.getByRole('menu').waitFor({ state: 'detached' });
    },
  },
];
