import { TestHome } from '../../support/app/home';
import { launch } from '../../support/app/app';
import { KeysView } from '../../support/views/keys-view';
import { framesWhile, framesWhileScrolling } from '../frames';
import { pause } from '../load';
import { print } from '../measure';
import { ConnectionView } from '../../support/views/connection-view';
import { KEYS, withFilled } from './filled';
import { WITHIN_MS } from './opened';
import { otherClient } from './other-client';

const SECONDS = 6;

/**
 * Drags through the fully open tree, a screen a frame: at rest, and while keys come and go. The floor is the same window
 * while nothing happens.
 */
export function scroll(): Promise<void> {
  return withFilled(KEYS, async (filled) => {
    const { cluster, parts } = filled;
    const home = parts.add(await TestHome.make());
    const { page } = await launch(home);
    const connection = new ConnectionView(page);
    await connection.openNew();
    await connection.type({ Name: 'Bench', Endpoints: cluster.endpoints.join() });
    await connection.saveAndConnect();
    const keys = new KeysView(page);
    await keys.open();
    await page
      .getByRole('treeitem', { name: KEYS.toLocaleString('en-US') })
      .first()
      .waitFor({ timeout: WITHIN_MS });
    await keys.expandAll();
    const other = otherClient(filled);
    const still = await framesWhile(page, () => pause(2000));
    for (const rate of [0, 5000, 20_000]) {
      const { p95, max, blank } = await framesWhileScrolling(page, 'tree', () =>
        rate === 0 ? pause(SECONDS * 1000) : other('churn', { count: rate * SECONDS, rate, among: KEYS }),
      );
      print({ name: `scroll.p95.${KEYS}.${rate}`, value: p95, unit: 'ms', floor: still.p95 });
      print({ name: `scroll.max.${KEYS}.${rate}`, value: max, unit: 'ms', floor: still.max });
      print({ name: `scroll.blank.${KEYS}.${rate}`, value: 100 * blank, unit: '% of frames' });
    }
  });
}
