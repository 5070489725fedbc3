import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { startCluster } from '../support/etcd/etcd';
import { putAll } from '../support/etcd/put-all';
import { forTest } from '../support/for-test';
import { connectNearlyFull } from '../support/storage-screens';
import { until } from '../support/until';
import { ConnectionView } from '../support/views/connection-view';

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
  await dialog.getByText(/This releases about 1[\d.]+ MiB/).waitFor();
  expect(await dialog.getByRole('rowheader').last().innerText()).toContain('leader');
  await dialog.getByRole('button', { name: 'Defragment' }).click();
  await spaces.getByText(/Defragmented 3 members, which released 1[\d.]+ MiB/).waitFor();
  await warning.waitFor({ state: 'detached' });

  await spaces.getByRole('button', { name: 'Compare data' }).click();
  await spaces.getByText('All voting members have the same data at revision').waitFor();
});

it('the defaults end NOSPACE when the newest revisions hold all history, and no notice outlives its truth', async () => {
  const { page } = await launch(await forTest(TestHome.make()));
  // In a smaller database, free pages can be most of the file when the alarm comes.
  const flags = [`--quota-backend-bytes=${16 * 2 ** 20}`, '--backend-batch-limit=1'];
  const cluster = await forTest(startCluster({ size: 1, flags }));
  const [endpoint = ''] = cluster.endpoints;
  const fill = () =>
    until('it is full', () =>
      putAll(endpoint, [['big', 'x'.repeat(300_000)]]).then(
        () => false,
        () => true,
      ),
    );
  await putAll(
    endpoint,
    Array.from({ length: 700 }, () => ['small', 'x'] as const),
  );
  await fill();
  const connections = new ConnectionView(page);
  await connections.openNew();
  await connections.type({ Name: 'full', Endpoints: endpoint });
  await connections.saveAndConnect();
  const dialog = page.getByRole('dialog');
  const steps = page.getByRole('alert').getByRole('listitem');
  const spaces = page.getByRole('region', { name: 'Space of each member' });

  await steps.getByRole('button', { name: 'Compact…' }).click();
  await dialog.getByText(/This frees about [\d.]+ MiB/).waitFor();
  await dialog.getByRole('radio', { name: 'Recent history' }).click();
  await dialog.getByText(/This frees about [\d.]+ KiB.*keep less to free up to [\d.]+ MiB/).waitFor();
  await dialog.getByRole('button', { name: 'Compact' }).click();
  await steps.getByText('That freed too little').waitFor();

  await steps.getByRole('button', { name: 'Compact…' }).click();
  await dialog.getByRole('button', { name: 'Compact' }).click();
  await steps.filter({ hasText: /KiB of 16 MiB in use.*Done/s }).waitFor();
  await spaces.getByText('Defragment to shrink').waitFor();
  await cluster.etcdctl(['defrag']);
  await spaces.getByText('Defragment to shrink').waitFor({ state: 'detached' });

  await spaces.getByRole('button', { name: 'Defragment…' }).click();
  await dialog.getByRole('button', { name: 'Defragment' }).click();
  await page.getByRole('button', { name: 'Disarm alarms' }).click();
  await page.getByText('alarm NOSPACE').first().waitFor({ state: 'detached' });
  await spaces.getByText('Defragmented 1 member').waitFor();
  await fill();
  await spaces.getByText('Defragmented 1 member').waitFor({ state: 'detached' });
});
