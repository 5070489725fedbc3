import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { ClusterView, type RingNode } from '../support/views/cluster-view';

/** Five nodes whose links are broken and healed in every way that the window offers; each test leaves them healed. */
describe('the links of a cluster', () => {
  let home: TestHome;
  let app: App;
  let view: ClusterView;

  const faults = () => app.page.getByRole('region', { name: 'Faults' });
  const named = (ring: readonly RingNode[], role: string) =>
    ring.filter((node) => node.role === role).map(({ name }) => name);
  async function healed(): Promise<void> {
    await faults()
      .getByRole('button', { name: /^Heal( all links)?$/ })
      .click();
    await view.untilLed(5);
    await faults().waitFor({ state: 'detached' });
  }

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home);
    view = new ClusterView(app.page);
    await view.createCustomised({ nodes: 5, quotaMiB: 64 });
    await view.untilLed(5);
  });
  afterAll(() => home.dispose());

  it('of the leader are cut from its menu: the others elect another one, and it follows them when it is back', async () => {
    const { leader } = await view.untilLed(5);
    await view.card(leader).click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: 'Cut off' }).click();
    await view.untilRing('another leader', (ring) => {
      const [now] = named(ring, 'leader');
      return now !== undefined && now !== leader && named(ring, 'follower').length === 3;
    });
    await view.story.getByText(`${leader} was cut off at`).waitFor();
    await faults().getByText(`${leader} is cut off`).waitFor();
    await view.card(leader).click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: 'Heal' }).click();
    await view.untilLed(5);
    await faults().waitFor({ state: 'detached' });
  });

  it('are split in the dialog, which tells beforehand which side goes on', async () => {
    await view.choose('Split…');
    const dialog = app.page.getByRole('dialog', { name: /^Split / });
    await dialog.getByText('n3, n4, n5: 3 of 5 up, has a quorum, takes writes').waitFor();
    await dialog.getByText('n1, n2: 2 of 5 up, no quorum, takes no writes').waitFor();
    await dialog.getByRole('button', { name: 'Split', exact: true }).click();
    await view.untilRing('a leader among the larger side alone', (ring) => {
      const [leader = ''] = named(ring, 'leader');
      return ['n3', 'n4', 'n5'].includes(leader) && named(ring, 'follower').length === 2;
    });
    await view.story.getByText('3 of 5 reach each other').waitFor();
    await healed();
  });

  it('are cut by pulling a card out of the ring, and split by a line across it', async () => {
    const middleOf = async (node: string) => {
      const box = await view.card(node).boundingBox();
      if (!box) throw new Error(`${node} has no card`);
      return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    };
    const { mouse } = app.page;
    const from = await middleOf('n2');
    await mouse.move(from.x, from.y);
    await mouse.down();
    await mouse.move(from.x + 10, from.y + 10);
    await app.page.getByText('Pull further to cut it off').waitFor();
    await mouse.move(from.x + 60, from.y + 120, { steps: 5 });
    await app.page.getByText('Release to cut n2 off').waitFor();
    await mouse.up();
    await faults().getByText('n2 is cut off').waitFor();
    await healed();

    const ring = await app.page.getByRole('listbox', { name: /^Nodes of / }).boundingBox();
    const [top, first, last] = [await middleOf('n1'), await middleOf('n2'), await middleOf('n5')];
    // Between n1 above and the rest below.
    const y = (top.y + Math.min(first.y, last.y)) / 2;
    await mouse.move(ring?.x ?? 0, y);
    await mouse.move(Math.min(last.x, first.x) - 90, y);
    await mouse.down();
    await mouse.move(Math.max(last.x, first.x) + 90, y, { steps: 5 });
    await mouse.up();
    await faults().getByText('Split: ').waitFor();
    await healed();

    // A card that is pulled far selects no text on its way.
    const card = await view.card('n2').boundingBox();
    await mouse.move((card?.x ?? 0) + 45, (await middleOf('n2')).y);
    await mouse.down();
    await mouse.move(1000, 560, { steps: 15 });
    expect(await app.page.evaluate('String(getSelection())')).toBe('');
    await app.page.keyboard.press('Escape');
    await mouse.up();
  });

  it('are slowed down one by one in the table of links', async () => {
    await view.choose('Links…');
    const dialog = app.page.getByRole('dialog', { name: /^Links of / });
    await dialog.getByRole('radio', { name: 'Slow down' }).click();
    await dialog.getByLabel('Delay').fill('50');
    const link = dialog.getByRole('button', { name: 'From n1 to n2' });
    await link.click();
    await dialog.getByText('50 ms').first().waitFor();
    expect(await link.getAttribute('aria-pressed')).toBe('true');
    await app.page.keyboard.press('Escape');
    await faults().getByText('n1 ↔ n2: 50 ms').waitFor();
    await healed();
  });

  it('flap from the menu of a node and in the table of links', async () => {
    await view.card('n2').click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: 'Flap links' }).click();
    await faults().getByText('Links of n2: 2 s up, 1 s down').waitFor();
    await view.story.getByText('5 of 5 up; survives 1 more failure').waitFor();
    await healed();

    await view.choose('Links…');
    const dialog = app.page.getByRole('dialog', { name: /^Links of / });
    await dialog.getByRole('radio', { name: 'Flap' }).click();
    await dialog.getByLabel('Down for').fill('500');
    await dialog.getByRole('button', { name: 'From n3 to n4' }).click();
    await dialog.getByRole('button', { name: 'From n4 to n3: 2 s up, 500 ms down' }).waitFor();
    await app.page.keyboard.press('Escape');
    await faults().getByText('n3 ↔ n4: 2 s up, 500 ms down').waitFor();
    await healed();
  });

  it('are dropped once in the table of links, which leaves no fault', async () => {
    await view.choose('Links…');
    const dialog = app.page.getByRole('dialog', { name: /^Links of / });
    await dialog.getByRole('radio', { name: 'Drop connections' }).click();
    await dialog.getByRole('button', { name: 'From n1 to n2' }).click();
    await app.page.getByText('Dropped the connections between n1 and n2').first().waitFor();
    await app.page.keyboard.press('Escape');
    expect(await faults().count()).toBe(0);
    await view.untilLed(5);
  });

  it('are split and cut by the keyboard alone', { tags: ['long'] }, async () => {
    const keyboard = new Keyboard(app.page);
    const dialog = app.page.getByRole('dialog');
    await keyboard.command('Split cluster…');
    await keyboard.activate(dialog.getByRole('button', { name: 'Split', exact: true }));
    await faults().getByText('Split: ').waitFor();
    await keyboard.command('Disturb links…');
    await keyboard.tabTo(dialog.getByRole('radio', { checked: true }).first());
    await keyboard.press('Home', 'Space');
    await keyboard.activate(dialog.getByRole('button', { name: 'From n1 to n2' }));
    await keyboard.press('Escape');
    await faults().getByText('n1 ↔ n2: cut').waitFor();
    await keyboard.command('Heal all links');
    await view.untilLed(5);
    await faults().waitFor({ state: 'detached' });
  });

  it('leave a mark on the timeline for each fault, also for one that is over at once', async () => {
    const { page } = app;
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await page.getByRole('radio', { name: 'Events' }).click();
    await view.choose('Links…');
    await page.getByRole('radio', { name: 'Drop connections' }).click();
    await page.getByRole('button', { name: 'From n3 to n4' }).click();
    await page.getByText('has its connections to n4 dropped').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
  });

  it('carry on when all paused nodes are resumed by one button', async () => {
    for (const node of ['n1', 'n2', 'n3']) await new Keyboard(app.page).command(`${node}: Pause`);
    await view.untilRing('three are paused', (ring) => named(ring, 'paused').length === 3);
    await app.page.getByRole('button', { name: 'Resume paused nodes' }).click();
    await view.untilLed(5);
  });

  it(
    'stay cut when the app is killed and starts again, until they are healed',
    { tags: ['long'] },
    async () => {
      const { leader } = await view.untilLed(5);
      await view.card(leader).click({ button: 'right' });
      await app.page.getByRole('menuitem', { name: 'Cut off' }).click();
      await faults().getByText(`${leader} is cut off`).waitFor();
      // The window shows a fault before it is saved and applied.
      await view.untilRing('another node leads', (ring) =>
        named(ring, 'leader').some((name) => name !== leader),
      );
      await app.kill();
      app = await launch(home);
      view = new ClusterView(app.page);
      await faults().getByText(`${leader} is cut off`).waitFor();
      await new Keyboard(app.page).command('Heal all links');
      await view.untilLed(5);
      await faults().waitFor({ state: 'detached' });
    },
  );
});
