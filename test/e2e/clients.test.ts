import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { hasFocus, Keyboard } from '../support/app/keyboard';
import { forTest, kept } from '../support/for-test';
import { ClientsView } from '../support/views/clients-view';
import { ClusterView } from '../support/views/cluster-view';

it('by keyboard, a user finds etcdctl among the clients, cuts it off, restores it and kills the leader', async () => {
  const { page } = await launch(await forTest(TestHome.make()));
  const [cluster, view, keyboard] = [new ClusterView(page), new ClientsView(page), new Keyboard(page)];
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
  await view.open();

  const watcher = kept(view.etcdctl('watch', '--prefix', '/app/'));
  await view
    .row(watcher)
    .filter({ hasText: /etcdctl.*connected.*Watches\s+1/s })
    .waitFor();
  await view.calls.filter({ hasText: /Watch.*\/app\/….*OK/s }).waitFor();
  expect(await view.table.getByRole('option').count()).toBe(1);

  await keyboard.tabTo(view.table);
  await keyboard.press('Home');
  const details = view.details(watcher);
  const cut = details.getByRole('button', { name: 'Cut off' });
  await keyboard.activate(cut);
  await view.row(watcher).getByText('cut off').waitFor();
  await details.getByText(/^Lost at/).waitFor();
  expect(await hasFocus(cut)).toBe(true);
  await keyboard.activate(details.getByRole('button', { name: 'Restore' }));
  await view
    .row(watcher)
    .filter({ hasText: /Watches\s+1/ })
    .getByText('connected', { exact: true })
    .waitFor();

  await keyboard.activate(page.getByRole('button', { name: 'Kill leader' }));
  await page
    .getByRole('main')
    .getByText(/was killed at .* took over/)
    .waitFor();

  await keyboard.activate(details.getByRole('link', { name: '/app/…' }).first());
  await page.getByRole('main', { name: 'Keys' }).waitFor();
  await page.goBack();
  await details.waitFor();
});
