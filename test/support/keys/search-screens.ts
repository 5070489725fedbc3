import type { Screen } from '../screens';

/** The ways to find a key, among the keys under /app/. They begin and end in the area of keys, with no dialog open. */
export const searchScreens: readonly Screen[] = [
  {
    name: 'keys-go-to',
    show: async ({ page }) => {
      await page.keyboard.press('Control+p');
      await page.getByRole('combobox', { name: 'Go to key' }).fill('apc');
      await page.getByRole('option', { name: '/app/config/color', exact: true }).waitFor();
    },
  },
  {
    name: 'keys-completion',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'Advanced search…' }).click();
      await page.getByRole('button', { name: 'Filters' }).click();
      await page.getByRole('combobox', { name: 'Under the prefix' }).fill('/app/');
      await page.getByRole('listbox', { name: 'Suggestions' }).waitFor();
    },
  },
  {
    name: 'keys-search',
    show: async ({ page }) => {
      await page.getByRole('radio', { name: 'Both' }).click();
      await page.getByRole('textbox', { name: 'Search for' }).fill('r');
      await page.keyboard.press('Enter');
      await page.getByRole('listbox', { name: 'Hits' }).getByText('/app/config/color').waitFor();
    },
  },
  {
    name: 'keys-bookmarks',
    show: async ({ page }) => {
      await page.getByRole('button', { name: 'Close the search' }).click();
      await page
        .getByRole('treeitem', { name: '/app/config/limits', exact: true })
        .click({ button: 'right' });
      await page.getByRole('menuitem', { name: 'Bookmark' }).click();
      await page.getByRole('list', { name: 'Bookmarks' }).waitFor();
    },
  },
];
