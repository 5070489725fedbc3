import { processesWith } from '../support/app/leaks';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { createByOneClick } from './cluster';
import { cpuMs, pause } from './load';
import { print } from './measure';
import { pageCpuMs, statusBarSays } from './window';

/** V8 still compiles during the first seconds. Milliseconds. */
const [SETTLED_MS, MEASURED_MS] = [20_000, 40_000];

/**
 * Measures the share of a core that engine and page take with a cluster of three in which nothing happens, shown and then
 * hidden. The floor is the share of the three etcd processes in the same time.
 */
export async function idle(): Promise<void> {
  const home = await TestHome.make();
  try {
    const { page, pid } = await launch(home);
    await createByOneClick(page);
    await statusBarSays(page, ['3/3 up', 'leader n']);
    const nodes = processesWith(`--data-dir=${home.data}`);
    const used = async () => ({
      engine: cpuMs(pid),
      page: await pageCpuMs(page),
      etcd: nodes.reduce((sum, node) => sum + cpuMs(node.pid), 0),
    });
    const measure = async (name: string) => {
      const before = await used();
      await pause(MEASURED_MS);
      const after = await used();
      const share = (of: keyof typeof before) => (100 * (after[of] - before[of])) / MEASURED_MS;
      print({ name: `${name}.engine`, value: share('engine'), unit: '%' });
      print({ name: `${name}.page`, value: share('page'), unit: '%' });
      print({ name, value: share('engine') + share('page'), unit: '%', floor: share('etcd') });
    };
    await pause(SETTLED_MS);
    await measure('idle');
    // A driven browser never hides a page. So the page is only told, and lacks the browser's own savings.
    await page.evaluate(() => {
      Object.defineProperties(document, { hidden: { value: true }, visibilityState: { value: 'hidden' } });
      document.dispatchEvent(new Event('visibilitychange'));
    });
    await measure('idle.hidden');
  } finally {
    await home.dispose();
  }
}
