import { Keyboard } from './app/keyboard';
import { button, type Screen, seen } from './screens';
import { until } from './until';
import { ClusterView } from './views/cluster-view';
import { openArea } from './views/area';

/** The charts of a running cluster of three under a workload, after a pause of its leader. */
export const metricsScreens: readonly Screen[] = [
  {
    name: 'metrics',
    show: async ({ page }) => {
      const [view, keyboard] = [new ClusterView(page), new Keyboard(page)];
      const tab = (name: string) => page.getByRole('tab', { name }).click();
      const scrapes = async (count: number) => {
        const figures = page.getByRole('region', { name: 'CPU', exact: true }).getByRole('list');
        for (let left = count; left > 0; left--) {
          const before = await figures.textContent();
          await until('the next scrape', async () => (await figures.textContent()) !== before);
        }
      };
      await openArea(page, 'Cluster');
      await tab('Overview');
      const before = await view.untilLed(3);
      await button(page, 'Start workload…').click();
      await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
      await tab('Metrics');
      await scrapes(6);
      await tab('Overview');
      await view.act('Pause', before.leader);
      await seen(page, 'took over');
      await view.act('Resume', before.leader);
      await tab('Metrics');
      await scrapes(6);
      await keyboard.command('Stop workload');
    },
  },
];
