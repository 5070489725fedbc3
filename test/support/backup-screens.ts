import { button, type Screen, seen } from './screens';
import { ClusterView } from './views/cluster-view';

/** A backup and a schedule of the local cluster that is shown, which must run. Ends on its Storage tab. */
export const backupScreens: readonly Screen[] = [
  {
    name: 'back-up',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await new ClusterView(page).choose('Back up…');
    },
  },
  {
    name: 'backed-up',
    show: async ({ page }) => {
      await button(page, 'Back up').click();
      await seen(page, 'Its SHA-256 is verified.');
    },
  },
  {
    name: 'backup-schedule',
    show: async ({ page }) => {
      await page.getByRole('tab', { name: 'Storage' }).click();
      await button(page, 'Schedule…').click();
      await seen(page, 'Number to keep');
    },
  },
  {
    name: 'backups',
    show: async ({ page }) => {
      await button(page, 'Save').click();
      const section = page.getByRole('region', { name: 'Backups' });
      await section.getByText('Scheduled', { exact: true }).waitFor();
      await section.scrollIntoViewIfNeeded();
    },
  },
];
