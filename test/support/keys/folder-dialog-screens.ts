import type { Page } from 'playwright-core';

/** Leaves the open dialog, and chooses from the menu of /app/. */
async function choose(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByRole('treeitem', { name: /^\/app\/, folder/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name }).click();
}

const press = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();

/** The dialogs of a folder, reached by mouse. They begin and end with an open dialog, and change no key. */
export const folderDialogScreens = [
  {
    name: 'keys-yaml',
    show: async ({ page }: { readonly page: Page }) => {
      await choose(page, 'Edit as YAML…');
      await page.getByRole('textbox', { name: 'Keys as YAML' }).press('Control+End');
      await page.keyboard.insertText('hosts: [one, two]');
    },
  },
  {
    name: 'keys-yaml-review',
    show: async ({ page }: { readonly page: Page }) => {
      await press(page, 'Review changes');
      await page.getByText('- two').waitFor();
    },
  },
  {
    name: 'keys-schemas',
    show: async ({ page }: { readonly page: Page }) => {
      await press(page, 'Back');
      await press(page, 'Discard edits');
      await choose(page, 'Protobuf schemas…');
      await page.getByLabel('Add a folder…').setInputFiles('resources/proto');
      await page.getByRole('combobox', { name: 'Message type' }).fill('keyvalue');
      await page.getByRole('option', { name: 'mvccpb.KeyValue' }).click();
      await page.getByRole('textbox', { name: 'Keys end with' }).fill('/KeyValue');
      await press(page, 'Bind');
      await page.getByRole('list', { name: 'Bindings of this connection' }).waitFor();
    },
  },
];
