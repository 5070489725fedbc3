import { button, type Screen } from './screens';
import { openArea } from './views/area';

/** The health report of the cluster on display. Ends in the Overview tab. */
export const healthScreens: readonly Screen[] = [
  {
    name: 'health',
    show: async ({ page }) => {
      await openArea(page, 'Cluster');
      await page.getByRole('tab', { name: 'Health' }).click();
      await button(page, 'Check health').click();
      await button(page, 'Copy as Markdown').waitFor();
    },
  },
  { name: 'health-left', show: ({ page }) => page.getByRole('tab', { name: 'Overview' }).click() },
];
