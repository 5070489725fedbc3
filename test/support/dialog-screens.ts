import type { Page } from 'playwright-core';
import { Keyboard } from './app/keyboard';
import type { Screen, Stage } from './screens';
import { openArea } from './views/area';
import { KeysView } from './views/keys-view';

/** Dialogs and menus that follow `screens`. Each must be closed before the next. */
const dialogs: readonly Screen[] = [
  asked('Edit connection…', /^Edit staging$/),
  asked('Delete connection…', /^Delete the connection staging/),
  {
    name: 'the list of connections',
    show: async ({ page }) => {
      await page
        .getByRole('banner')
        .getByRole('button', { name: /^Connection / })
        .click();
      await page.getByRole('menu').waitFor();
    },
  },
  {
    name: 'the menu of a node',
    show: async ({ page }) => {
      await new Keyboard(page).command('Switch to demo-1');
      await page.getByRole('option', { name: /^n1, / }).hover();
      await page
        .getByRole('button', { name: /^Actions on / })
        .first()
        .click();
      await page.getByRole('menu').waitFor();
    },
  },
  asked('Rename cluster…', /^Rename/),
  asked('Duplicate cluster…', /^Duplicate/),
  asked('Delete cluster…', /^Delete demo-1/),
  {
    name: 'a key to be deleted',
    show: async ({ page }) => {
      await openArea(page, 'Keys');
      await new KeysView(page).show('plain');
      await new Keyboard(page).command('Delete the open key…');
      await page.getByRole('dialog', { name: 'Delete key' }).waitFor();
    },
  },
  {
    name: 'a lease to be revoked',
    show: async ({ page }) => {
      await openArea(page, 'Leases');
      await page
        .getByRole('option', { name: /^Lease / })
        .first()
        .click();
      await page.getByRole('button', { name: 'Revoke…' }).click();
      await page.getByRole('dialog', { name: 'Revoke this lease?' }).waitFor();
    },
  },
];

/** The dialogs and menus in turn, and then the window without them. */
export const dialogScreens: readonly Screen[] = [
  ...dialogs.map(({ name, show }) => ({
    name,
    show: async (stage: Stage) => {
      await close(stage.page);
      await show(stage);
    },
  })),
  { name: 'no dialog', show: ({ page }) => close(page) },
];

async function close(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').or(page.getByRole('menu')).waitFor({ state: 'detached' });
}

/** A dialog opened by its command in the palette. */
function asked(command: string, title: RegExp): Screen {
  return {
    name: command,
    show: async ({ page }) => {
      await new Keyboard(page).command(command);
      await page.getByRole('dialog', { name: title }).waitFor();
    },
  };
}
