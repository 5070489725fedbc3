import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { putAll } from '../../support/etcd/put-all';
import { ClusterView } from '../../support/views/cluster-view';
import { KeysView } from '../../support/views/keys-view';

let home: TestHome;
let keys: KeysView;

beforeAll(async () => {
  home = await TestHome.make();
  const { page } = await launch(home);
  keys = new KeysView(page);
  const cluster = new ClusterView(page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
  const [endpoint = ''] = await cluster.endpoints();
  await putAll(endpoint, [
    ['words', 'one=1 two=2 three=3 four=4'],
    ['backtracks', `${'a'.repeat(60)}!`],
    ['repeats', 'a'.repeat(1_400_000)],
  ]);
  await keys.open();
});
afterAll(async () => {
  await home.dispose();
});

const bar = () => keys.page.getByRole('search', { name: 'Find in the text' });
const field = (name: string) => keys.page.getByRole('textbox', { name, exact: true });
const click = (name: string) => bar().getByRole('button', { name, exact: true }).click();
const note = () => bar().getByRole('status').innerText();
const marked = () => keys.value.locator('.cm-searchMatch').allTextContents();
const selected = () => keys.value.locator('.cm-searchMatch-selected').allTextContents();

async function findIn(key: string, text: string): Promise<void> {
  await keys.show(key);
  await keys.value.press('Control+f');
  await field('Find').fill(text);
}

it('marks the matches, goes from one to the next, and replaces them', async () => {
  await findIn('words', '(\\w+)=(\\d)');
  await expect.poll(note).toBe('No matches.');
  await click('Regular expression');
  await expect.poll(marked).toEqual(['one=1', 'two=2', 'three=3', 'four=4']);
  await field('Find').press('Shift+Enter');
  await expect.poll(selected).toEqual(['four=4']);
  await field('Find').press('F3');
  await expect.poll(selected).toEqual(['one=1']);

  await field('Replace with').fill('$2:$1');
  await keys.page.keyboard.press('Enter');
  await keys.page.keyboard.press('Enter');
  await expect.poll(selected).toEqual(['three=3']);
  expect(await keys.value.innerText()).toBe('1:one 2:two three=3 four=4');
  await click('Replace all');
  await expect.poll(() => keys.value.innerText()).toBe('1:one 2:two 3:three 4:four');

  await keys.page.keyboard.press('Escape');
  await bar().waitFor({ state: 'detached' });
  await keys.page.keyboard.press('Control+z');
  await expect.poll(() => keys.value.innerText()).toBe('1:one 2:two three=3 four=4');
  expect(await marked()).toEqual([]);
});

it('stops a regular expression that never ends, and the user goes on editing', async () => {
  await findIn('backtracks', '(a+)+$');
  await click('Regular expression');
  for (const name of ['Next', 'Previous', 'Replace', 'Replace all']) await click(name);
  await keys.value.press('Control+End');
  await keys.page.keyboard.type('?');
  await expect.poll(note).toContain('took too long');
  expect(await keys.value.innerText()).toBe(`${'a'.repeat(60)}!?`);
  await field('Find').fill('!.');
  await expect.poll(marked).toEqual(['!?']);
});

it('answers a long query that repeats itself, and replaces a million matches', async () => {
  await findIn('repeats', `${'a'.repeat(5000)}b${'a'.repeat(5000)}`);
  await field('Find').press('Enter');
  await expect.poll(note).toMatch(/took too long|No matches/);
  await field('Find').fill('a');
  await expect.poll(note).toContain('first million');
  await field('Replace with').fill('b');
  await click('Replace all');
  await expect.poll(note).toBe('No matches.');
  expect(await keys.value.innerText()).toMatch(/^bbb/);
});
