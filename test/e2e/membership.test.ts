import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { ClusterView } from '../support/views/cluster-view';

/** Three nodes that become more and fewer, from the window alone. */
describe('the members of a cluster', () => {
  let home: TestHome;
  let app: App;
  let view: ClusterView;

  const dialog = () => app.page.getByRole('dialog');
  async function fromMenu(node: string, action: string): Promise<void> {
    await view.card(node).click({ button: 'right' });
    await app.page.getByRole('menuitem', { name: action }).click();
  }

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home);
    view = new ClusterView(app.page);
    await view.createCustomised({ nodes: 3, quotaMiB: 64 });
    await view.untilLed(3);
  });
  afterAll(() => home.dispose());

  it('become one more, which votes once it has caught up, and can then lead', async () => {
    await view.choose('Add a node…');
    await dialog().getByText('Quorum 3 of 4. Survives 1 failure.').waitFor();
    await dialog().getByRole('button', { name: 'Add node' }).click();
    await dialog().waitFor({ state: 'detached' });
    await view.untilLed(4);
    await fromMenu('n4', 'Make it the leader');
    await view.untilRing('n4 leads', (ring) =>
      ring.some(({ name, role }) => name === 'n4' && role === 'leader'),
    );
  });

  it('let one go with its data, which the others do without', async () => {
    await fromMenu('n4', 'Remove from the cluster…');
    await dialog().getByText('Quorum 2 of 3. Survives 1 failure.').waitFor();
    await dialog().getByRole('button', { name: 'Remove node and data' }).click();
    await dialog().waitFor({ state: 'detached' });
    await view.untilLed(3);
    expect(await view.card('n4').count()).toBe(0);
  });

  it('reach one at its other ports', async () => {
    await fromMenu('n3', 'Change ports…');
    const port = dialog().getByLabel('Client port');
    const before = Number(await port.inputValue());
    await port.fill(String(before - 2));
    await dialog().getByRole('button', { name: 'Change ports' }).click();
    await dialog()
      .getByText(`Port ${before - 2} belongs to the cluster`)
      .waitFor();
    await port.and(app.page.locator('[aria-invalid=true]:focus')).waitFor();
    await port.fill(String(before + 2));
    await dialog().getByRole('button', { name: 'Change ports' }).click();
    await dialog().waitFor({ state: 'detached' });
    await view.untilLed(3);
    await view.card('n3').click();
    await app.page
      .getByRole('region', { name: 'Node n3' })
      .getByText(`:${before + 2}`)
      .first()
      .waitFor();
  });

  it('go on when the disk of one fails', async () => {
    const { leader } = await view.untilLed(3);
    await fromMenu(leader, 'Damage its data…');
    await dialog().getByRole('button', { name: 'Fail disk' }).click();
    await dialog().waitFor({ state: 'detached' });
    // An election is a write, too.
    const next = leader === 'n1' ? 'n2' : 'n1';
    await fromMenu(next, 'Make it the leader');
    await view.untilRing(`${leader} is down`, (ring) =>
      ring.some(({ name, role }) => name === leader && role === 'down'),
    );
    await view.card(leader).click();
    await app.page.getByText('Its disk refused a write, so etcd exited').first().waitFor();
    await view.act('Start', leader);
    await view.untilLed(3);
  });

  it('replace a dead one, and keep one that is needed', async () => {
    await fromMenu('n2', 'Kill');
    await view.untilRing('n2 is down', (ring) =>
      ring.some(({ name, role }) => name === 'n2' && role === 'down'),
    );
    await fromMenu('n3', 'Remove from the cluster…');
    await dialog().getByText('n2 is not healthy, so the others would have no quorum without n3').waitFor();
    await dialog().getByRole('button', { name: 'Remove node and data' }).click();
    await dialog().getByText('The cluster needs n3: a quorum takes 2').waitFor();
    await dialog().getByRole('button', { name: 'Cancel' }).click();
    await fromMenu('n2', 'Replace…');
    await dialog().getByRole('button', { name: 'Delete its data and replace it' }).click();
    await dialog().waitFor({ state: 'detached' });
    await view.untilLed(3);
  });

  it('come back from one node when the majority is lost for good', async () => {
    await fromMenu('n1', 'Kill');
    await fromMenu('n3', 'Kill');
    await view.story.getByText('no quorum, writes are refused').waitFor();
    await view.choose('Recover from one node…');
    await dialog().getByRole('radio', { name: 'n2' }).click();
    await dialog().getByRole('button', { name: 'Recover from n2' }).click();
    await dialog().waitFor({ state: 'detached', timeout: 60_000 });
    await view.untilLed(3);
  });
});
