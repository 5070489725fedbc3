import type { Page } from 'playwright-core';
import { ETCDCTL_WRITER } from './program-drills';
import { button, type Screen } from './screens';
import { openArea } from './views/area';

/** Opens "Run my program…" and fills it in. */
export async function askForProgram(page: Page, command: string, folder: string): Promise<void> {
  await openArea(page, 'Drills');
  await button(page, 'Run my program…').click();
  await page.getByRole('textbox', { name: 'Command' }).fill(command);
  await page.getByRole('textbox', { name: 'Folder' }).fill(folder);
}

/** A program through "Kill the leader". Leaves no cluster. */
export const programScreens: readonly Screen[] = [
  {
    name: 'run-program',
    show: ({ page }) => askForProgram(page, `etcdctl watch beat & ${ETCDCTL_WRITER}`, '~'),
  },
  {
    name: 'program-report',
    show: async ({ page }) => {
      await page.getByRole('dialog').getByRole('button', { name: 'Run', exact: true }).click();
      await page.getByText('Your program survived.').waitFor({ timeout: 90_000 });
    },
  },
  {
    name: 'program-closed',
    show: async ({ page }) => {
      await button(page, 'Close and delete its cluster').click();
      await button(page, 'Run my program…').waitFor();
    },
  },
];
