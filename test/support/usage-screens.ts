import { Keyboard } from './app/keyboard';
import type { Screen } from './screens';

/** What fills the shown cluster, after two keys were written many times. */
export const usageScreens: readonly Screen[] = [
  {
    name: 'usage',
    show: async ({ page, etcdctl }) => {
      for (let round = 0; round < 8; round++)
        for (const [key, size] of [
          ['/scheduler/state', 120_000],
          ['/reports/daily', 50_000],
        ] as const)
          await etcdctl('put', key, 'x'.repeat(round < 7 ? size : 200));
      await new Keyboard(page).command('Find what fills the storage');
      const section = page.getByRole('region', { name: 'What fills it' });
      await section.getByRole('table', { name: 'Folders and keys' }).getByText('scheduler/').waitFor();
      await section.evaluate((element) => element.scrollIntoView());
    },
  },
];
