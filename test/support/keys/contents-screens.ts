import { Keyboard } from '../app/keyboard';
import type { Screen, Stage } from '../screens';
import { until } from '../until';
import { KeysView } from '../views/keys-view';
import { ContentsView } from './contents-view';

const screen = (name: string, show: (view: ContentsView, stage: Stage) => Promise<void>): Screen => ({
  name,
  show: (stage) => show(new ContentsView(stage.page), stage),
});

/** Tables and copies of the sample keyspaces, in the first cluster, which must be shown. Leaves the samples there. */
export const contentsScreens: readonly Screen[] = [
  screen('folder-objects', async (view, { page, etcdctl }) => {
    await new KeysView(page).open();
    await new Keyboard(page).command('Add sample data');
    // They are put one by one, which takes a busy machine long.
    await until('the last sample is put', async () => (await etcdctl('get', '/tooz/', '--prefix')) !== '', {
      deadlineMs: 60_000,
      everyMs: 250,
    });
    await view.button('Got it').waitFor();
    await view.goTo('prefix', '/registry/pods/kube-system/');
    await new Keyboard(page).command('Show the open key in the tree');
    await view.pick('Other tools for this folder', 'Expand all below');
    await view.table.getByText('Pod (v1)').first().waitFor();
  }),
  screen('folder-duplicate', async (view, { page }) => {
    await view.button('Got it').click();
    await view.pick('Other tools for this folder', 'Duplicate folder…');
    await page.getByRole('combobox', { name: 'New prefix' }).fill('/backup/pods/');
  }),
  screen('value-copy', async (view, { page }) => {
    await view.button('Cancel').click();
    await view.goTo('key', '/service/shop/leader');
    await view.choose('Copy value to key…');
    await page.getByRole('combobox', { name: 'To key' }).fill('/service/shop/status');
    await view.button('Copy').click();
    await view.button('Overwrite it').waitFor();
  }),
  screen('key-lease', async (view, { page }) => {
    await view.button('Cancel').click();
    await view.choose('Change lease…');
    await page.getByLabel('Or a new TTL').fill('30');
  }),
  screen('folder-fields', async (view, { page }) => {
    await view.button('Cancel').click();
    await view.goTo('prefix', '/service/shop/members/');
    await new Keyboard(page).command('Show the open key in the tree');
    for (const field of ['.state', '.xlog_location']) {
      await view.field.fill(field);
      await view.button('Add the column').click();
    }
    await view.title('.state').click();
    await view.table.getByRole('option').last().getByText('9007199254740992', { exact: true }).waitFor();
  }),
];
