import { Keyboard } from './app/keyboard';
import { button, type Screen, seen } from './screens';
import { ClusterView } from './views/cluster-view';
import { openArea } from './views/area';

/** The charts of a running cluster of three under a workload, after a pause of its leader. Leaves the cluster as it was. */
export const metricsScreens: readonly Screen[] = [
  {
    name: 'metrics',
    show: async ({ page }) => {
      const [view, keyboard] = [new ClusterView(page), new Keyboard(page)];
      const tab = (name: string) => page.getByRole('tab', { name }).click();
      const judged = (name: string) =>
        page.getByRole('region', { name, exact: true }).getByText(/ ms| s, /).first().waitFor({ timeout: 120_000 });
      await openArea(page, 'Cluster');
      await tab('Overview');
      const before = await view.untilLed(3);
      await button(page, 'Start workload…').click();
      await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
      await tab('Metrics');
      await judged('Commit');
      await tab('Overview');
      await view.act('Pause', before.leader);
      await seen(page, 'took over');
      await view.act('Resume', before.leader);
      await tab('Metrics');
      await page.getByText(/^Fast enough\. The slowest is from|^The network/).waitFor({ timeout: 120_000 });
      await keyboard.command('Stop workload');
    },
  },
];
