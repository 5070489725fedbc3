import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { nodesIn } from '../support/app/cluster-record';
import { TestHome } from '../support/app/home';
import { dialogScreens } from '../support/dialog-screens';
import { drillScreens } from '../support/drill-screens';
import { firstEtcd } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { contentsScreens } from '../support/keys/contents-screens';
import { groupingScreens } from '../support/keys/grouping-screens';
import { valueScreens } from '../support/keys/value-screens';
import { largeClusterScreens } from '../support/large-cluster-screens';
import { unnamedControlsIn } from '../support/unnamed-controls';
import { patternScreens } from '../support/patterns/screens';
import { screens } from '../support/screens';
import { until } from '../support/until';
import { openArea } from '../support/views/area';

/** The criteria of WCAG 2.2, levels A and AA. */
const criteria = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22a', 'wcag22aa'];

const everything: axe.RunOptions = {
  runOnly: { type: 'tag', values: criteria },
  // Axe leaves this one out unless it is asked for.
  rules: { 'target-size': { enabled: true } },
};
const colours: axe.RunOptions = {
  runOnly: { type: 'rule', values: ['color-contrast', 'link-in-text-block'] },
};

/** A theme changes only colours, so everything else is checked once. */
const checks = [
  { theme: 'light', rules: everything },
  { theme: 'dark', rules: colours },
] as const;

/** What breaks a rule in the page as it is now: the rule, the element, and why. */
async function violations(page: Page, rules: axe.RunOptions): Promise<readonly string[]> {
  // By the debugger, which the page's content security policy does not hold back.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  return page.evaluate(async (options) => {
    const { axe: here } = window as unknown as { axe: typeof axe };
    here.configure({
      rules: [
        {
          // A row or a card shows figures beside its name, and says them in a sentence: this rule takes all of that for
          // its name. It holds for whatever has a label, such as buttons, links, tabs and fields.
          id: 'label-content-name-mismatch',
          selector: ':not([role="option"], [role="treeitem"])',
        },
      ],
    });
    const { violations: found } = await here.run(document, { ...options, resultTypes: ['violations'] });
    return found.flatMap(({ id, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}\n${failureSummary ?? ''}`),
    );
  }, rules);
}

/** An element that is replaced while axe looks at it has no colours, so only what is found twice is wrong. */
async function lastingViolations(page: Page, rules: axe.RunOptions): Promise<readonly string[]> {
  const first = await violations(page, rules);
  if (first.length === 0) return [];
  const again = await violations(page, rules);
  return again.filter((each) => first.includes(each));
}

/** Shows the theme, with all transitions at their end. */
async function showTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
  await until(`the theme is ${theme}, and nothing moves`, () =>
    page.evaluate(
      (wanted) =>
        document.documentElement.dataset['theme'] === wanted &&
        document.getAnimations().every(({ playState }) => playState !== 'running'),
      theme,
    ),
  );
}

describe('a user of assistive technology', () => {
  let home: TestHome;
  let app: App;

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home, { SHELL: '/bin/bash' });
  });
  afterAll(() => home.dispose());

  const etcdctl = (...args: string[]) =>
    etcdctlAt(
      firstEtcd().folder,
      nodesIn(home).map(({ clientPort }) => `http://127.0.0.1:${clientPort}`),
    )(...args);

  // Each screen is reached from the one before.
  it.each([
    ...screens,
    ...dialogScreens,
    ...patternScreens,
    ...contentsScreens,
    ...groupingScreens,
    ...valueScreens,
    ...drillScreens,
    ...largeClusterScreens,
  ])('can use the screen "$name"', async ({ show }) => {
    const { page } = app;
    await show({ page, etcdctl });
    expect(await unnamedControlsIn(page)).toEqual([]);
    for (const { theme, rules } of checks) {
      await showTheme(page, theme);
      expect(await lastingViolations(page, rules), theme).toEqual([]);
    }
  });

  it('can tell what is selected when the system forces its colours', async () => {
    const { page } = app;
    // The screen before it left nine nodes without a quorum.
    page.setDefaultTimeout(60_000);
    await openArea(page, 'Keys');
    await page.emulateMedia({ forcedColors: 'active' });
    const areas = page.getByRole('navigation');
    const background = (name: string) =>
      areas
        .getByRole('button', { name, exact: true })
        .evaluate((button) => getComputedStyle(button).backgroundColor);
    await until(
      'Keys looks unlike Watch',
      async () => (await background('Keys')) !== (await background('Watch')),
    );
    expect(await background('Watch')).toBe(await background('Leases'));
  });
});
