import { button, type Screen, seen } from './screens';
import { ClusterView } from './views/cluster-view';

/** The checkpoints of the local cluster that is shown, which must run. */
export const checkpointScreens: readonly Screen[] = [
  {
    name: 'checkpoints',
    show: async ({ page }) => {
      await new ClusterView(page).choose('Checkpoints…');
      await seen(page, 'No checkpoints yet.');
      await page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('2027');
      await button(page, 'Save checkpoint').click();
      await button(page, 'Go back to 2027').waitFor();
    },
  },
];
