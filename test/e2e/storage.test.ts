import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { forTest } from '../support/for-test';
import { connectNearlyFull } from '../support/storage-screens';

it('the status bar leads to a nearly full cluster, which is compacted, defragmented and compared', async () => {
  const { page } = await launch(await forTest(TestHome.make()));
  const cluster = await forTest(connectNearlyFull(page));
  const dialog = page.getByRole('dialog');
  const spaces = page.getByRole('region', { name: 'Space of each member' });
  const warning = page.getByRole('contentinfo').getByRole('button', { name: /of 8 MiB · [89]\d% full/ });

  await warning.click();
  await spaces
    .getByRole('listitem', { name: 'n2' })
    .getByText(/[89]\d% full/)
    .waitFor();
  await page.reload();
  await page.getByRole('tab', { name: 'Storage', selected: true }).waitFor();

  await spaces.getByRole('button', { name: 'Compact…' }).click();
  const loss = await dialog.getByText(/^Revisions 1 to \d+ will be lost/).innerText();
  const kept = Number(/to (\d+)/.exec(loss)?.[1]) + 1;
  await dialog.getByRole('button', { name: 'Compact' }).click();
  await spaces.getByText(`Discarded the history before revision ${kept}.`).waitFor();
  expect(await cluster.etcdctl(['get', '/reports/0', `--rev=${kept}`, '--keys-only'])).toContain(
    '/reports/0',
  );

  await new Keyboard(page).command('Defragment the members…');
  await dialog.getByText(/This releases about 1\d MB/).waitFor();
  expect(await dialog.getByRole('rowheader').last().innerText()).toContain('leader');
  await dialog.getByRole('button', { name: 'Defragment' }).click();
  await spaces.getByText(/Defragmented 3 members, which released 1\d MB/).waitFor();
  await warning.waitFor({ state: 'detached' });

  await spaces.getByRole('button', { name: 'Compare data' }).click();
  await spaces.getByText('All voting members have the same data at revision').waitFor();
});
