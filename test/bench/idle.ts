import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { createByOneClick } from './cluster';
import { cpuMs, pause } from './load';
import { print } from './measure';
import { pageCpuMs, statusBarSays } from './window';

/** V8 still compiles during the first seconds. Milliseconds. */
const [SETTLED_MS, MEASURED_MS] = [15_000, 60_000];

/** Measures the share of a core that engine and page take while they show a cluster of three in which nothing happens. */
export async function idle(): Promise<void> {
  const home = await TestHome.make();
  try {
    const { page, pid } = await launch(home);
    await createByOneClick(page);
    await statusBarSays(page, ['3/3 up', 'leader n']);
    await pause(SETTLED_MS);
    const [engineBefore, pageBefore] = [cpuMs(pid), await pageCpuMs(page)];
    await pause(MEASURED_MS);
    const percent = (ms: number) => (100 * ms) / MEASURED_MS;
    print({ name: 'idle.engine', value: percent(cpuMs(pid) - engineBefore), unit: '%' });
    print({ name: 'idle.page', value: percent((await pageCpuMs(page)) - pageBefore), unit: '%' });
  } finally {
    await home.dispose();
  }
}
