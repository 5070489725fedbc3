import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { launchOnField } from '../../support/keys/field-window';

let home: TestHome;
let cluster: TestCluster;
beforeAll(async () => {
  [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 1 })]);
});
afterAll(async () => {
  await home.dispose();
  await cluster.dispose();
});

it('a transaction is built, fails its comparison, and is corrected as text', async () => {
  const { page } = await launchOnField(home, cluster);
  await cluster.etcdctl(['put', '/lock', 'theirs']);
  await new Keyboard(page).command('Transaction');
  const dialog = page.getByRole('dialog', { name: /^Transaction/ });
  const fill = (row: string, field: string, text: string) =>
    dialog.getByRole('group', { name: row }).getByLabel(field, { exact: true }).fill(text);
  await fill('Comparison 1', 'Key', '/lock');
  await fill('Comparison 1', 'Compared with', 'free');
  await fill('Then, operation 1', 'Key', '/lock');
  await fill('Then, operation 1', 'Value', 'mine');
  await fill('Else, operation 1', 'Key', '/lock');
  await page.keyboard.press('Control+Enter');
  const result = dialog.getByRole('region', { name: 'Result' });
  await result.getByText('Failed', { exact: true }).waitFor();
  await result.getByRole('cell', { name: 'theirs' }).waitFor();

  await dialog.getByRole('radio', { name: 'etcdctl text' }).click();
  const editor = dialog.getByRole('textbox', { name: 'Text of the transaction' });
  await editor.getByText('value("/lock") = "free"').waitFor();
  await editor.fill('value("/lock") = "theirs"\n\nput /lock');
  await page.keyboard.press('Control+Enter');
  await dialog.getByText(/^Line 3: /).waitFor();
  await page.keyboard.type(' mine');
  await page.keyboard.press('Control+Enter');
  await result.getByRole('button', { name: 'Undo' }).waitFor();
  expect(await cluster.etcdctl(['get', '/lock'])).toBe('/lock\nmine\n');
});
