import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster } from '../../support/etcd/etcd';
import { putNumbered } from '../../support/etcd/put-all';
import { forTest } from '../../support/for-test';
import { ContentsView } from '../../support/keys/contents-view';
import { launchOnField } from '../../support/keys/field-window';

it('a change that a kill of the app cut short goes on from the list of jobs', async () => {
  const cluster = await forTest(startCluster({ size: 1 }));
  const home = await forTest(TestHome.make());
  await putNumbered(cluster.endpoints[0] ?? '', '/from/', 10_000);
  await cluster.etcdctl(['put', '/to/0', 'old']);
  const first = await launchOnField(home, cluster);
  await new ContentsView(first.page).goTo('prefix', '/to/');
  await new Keyboard(first.page).command('Compare the open folder with…');
  await first.page.getByRole('combobox', { name: 'Prefix' }).fill('/from/');
  await first.page.getByRole('button', { name: 'Compare', exact: true }).click();
  await first.page.getByText('batches: others can see it half done').waitFor();

  // The job cannot end while etcd is paused. What it has sent by then is written after the kill.
  for (const node of cluster.nodes) node.pause();
  await first.page.getByRole('button', { name: /^Apply 10,000 to / }).click();
  await first.page.getByRole('progressbar', { name: 'Changing 10,000 keys' }).waitFor();
  const saved = () => readdirSync(join(home.data, 'changes'), { recursive: true }).join();
  await expect.poll(saved).toMatch(/change\.json(,|$)/);
  await first.kill();
  for (const node of cluster.nodes) node.resume();

  const { page } = await launch(home);
  await page.getByRole('button', { name: /^Jobs/ }).click();
  const jobs = page.getByRole('dialog', { name: 'Jobs' });
  await jobs.getByText('Changing 10,000 keys was cut short.').waitFor();
  await jobs.getByRole('button', { name: 'Continue…' }).click();
  await jobs.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: /^Apply [\d,]+ to Staging$/ }).click();
  await page.getByRole('button', { name: 'Undo', exact: true }).waitFor();
  const written = await cluster.etcdctl(['get', '/to/', '--prefix', '--limit=1', '-w', 'json']);
  expect(JSON.parse(written)).toMatchObject({ count: 10_000 });
});
