import type { Page } from 'playwright-core';
import { rawLeases } from '../../src-main/etcd/calls/raw-leases';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { grantMany } from '../support/etcd/many-leases';
import { ConnectionView } from '../support/views/connection-view';
import { LeasesView } from '../support/views/leases-view';
import { delayProbe, readDelay } from './delay';
import { framesWhile, framesWhileScrolling } from './frames';
import { fastCluster } from './keys';
import { print } from './measure';

const COUNT = 50_000;
const REST_S = 8;
const WITHIN_MS = 120_000;
/** The lease that ends first, in the middle of the others. */
const SHORTEST = { n: 31_234, id: '0000000000007a02' };

/**
 * Opens 50,000 leases with a key each in a window. Measures the time until the right row counts down at the top, the
 * calls as etcd counts them, redraws and frames, each kind of search, revoking 5,000, and the engine's lag during each.
 */
export async function leases(): Promise<void> {
  const { cluster, client } = await fastCluster();
  const home = await TestHome.make();
  try {
    await grantMany(client, COUNT, (n) => (n === SHORTEST.n ? 900 : 1800 + ((n * 7919) % 1700)));
    print({ name: 'leases.bareListing', value: await timed(() => client.call(rawLeases, {})), unit: 'ms' });
    const app = await launch(home, delayProbe(home));
    const connection = new ConnectionView(app.page);
    await connection.openNew();
    await connection.type({ Name: 'leases', Endpoints: cluster.endpoints.join() });
    await connection.saveAndConnect();
    await walk(app.page, phases(app, home, cluster.endpoints.join()));
  } finally {
    client.dispose();
    await Promise.all([home.dispose(), cluster.dispose()]);
  }
}

type Phase = (name: string, run: () => Promise<unknown>) => Promise<void>;

async function walk(page: Page, phase: Phase): Promise<void> {
  const view = new LeasesView(page);
  // Waits inside the page: Playwright looks only twice a second, and each look costs the page a layout.
  const shows = (text: RegExp) =>
    page.locator('main').evaluate(
      async (main, { wanted, deadline }) => {
        while (!wanted.test(main.textContent)) {
          if (Date.now() > deadline) throw new Error(`The window never showed ${String(wanted)}`);
          await new Promise((done) => setTimeout(done, 20));
        }
      },
      { wanted: text, deadline: Date.now() + WITHIN_MS },
    );
  const find = (text: string, shown: RegExp) => view.search(text).then(() => shows(shown));
  const rest = () => page.waitForTimeout(REST_S * 1000);

  await phase('open', () => view.open().then(() => shows(new RegExp(`Lease ${SHORTEST.id}, 1\\d min`))));
  // The other rows in view get their times first.
  await page.waitForTimeout(1000);
  await phase('rest', async () => {
    const [frames, redraws] = await Promise.all([framesWhile(page, rest), redrawsOf(page)]);
    print({ name: 'leases.rest.frames.p95', value: frames.p95, unit: 'ms' });
    print({ name: 'leases.rest.redraws', value: redraws / REST_S, unit: '1/s' });
  });
  await phase('scroll', async () => {
    const { p95 } = await framesWhileScrolling(page, 'listbox', () => page.waitForTimeout(4000));
    print({ name: 'leases.scroll.frames.p95', value: p95, unit: 'ms' });
  });
  await phase('find.id', () => find(SHORTEST.id, /\D1 of 50,000/));
  await phase('find.key', () => find('/services/3/123', /\D12 of 50,000/));
  await phase('find.ttl', () => find('ttl>1000', /49,999 of 50,000/));
  await phase('find.ttl.again', () => find('ttl=900', /\D1 of 50,000/));
  await phase('find.5000keys', () => find('/services/7/', /\D5,000 of 50,000/));
  await page.getByRole('button', { name: 'Revoke listed…' }).click();
  await page.getByLabel('Type 5,000 to confirm').fill('5000');
  await phase('revoke', () => page.keyboard.press('Enter').then(() => shows(/5,000 leases are gone/)));
}

/** Prints for each phase its time, the calls of LeaseTimeToLive, and the delay of the engine's event loop. */
function phases(app: App, home: TestHome, endpoint: string): Phase {
  const asks = async () => {
    const metrics = await (await fetch(`${endpoint}/metrics`)).text();
    return Number(/^grpc_server_started_total.*"LeaseTimeToLive".* (\S+)$/m.exec(metrics)?.[1]);
  };
  return async (name, run) => {
    const before = await asks();
    await readDelay(app, home);
    print({ name: `leases.${name}`, value: await timed(run), unit: 'ms' });
    const { p99, max } = await readDelay(app, home);
    print({ name: `leases.${name}.asks`, value: (await asks()) - before, unit: 'calls' });
    print({ name: `leases.${name}.lag.p99`, value: p99, unit: 'ms' });
    print({ name: `leases.${name}.lag.max`, value: max, unit: 'ms' });
  };
}

/** How often the rows change within `REST_S`. */
function redrawsOf(page: Page): Promise<number> {
  return page.getByRole('listbox').evaluate(async (list, seconds) => {
    let redraws = 0;
    const observer = new MutationObserver(() => redraws++);
    observer.observe(list, { subtree: true, childList: true, characterData: true, attributes: true });
    await new Promise((done) => setTimeout(done, seconds * 1000));
    observer.disconnect();
    return redraws;
  }, REST_S);
}

async function timed(run: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await run();
  return performance.now() - start;
}
