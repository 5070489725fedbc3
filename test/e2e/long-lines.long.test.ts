import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { firstEtcd } from '../support/etcd/etcd';
import { etcdctlAt } from '../support/etcd/etcdctl';
import { putAll } from '../support/etcd/put-all';
import { ClusterView } from '../support/views/cluster-view';
import { KeysView } from '../support/views/keys-view';
import { ValueView } from '../support/views/value-view';
import { WatchView } from '../support/views/watch-view';

/** Each is one line that a browser needs minutes to lay out as a whole. */
const values = [
  ['Chinese without a space', '\u4e2d\u6587'.repeat(200_000)],
  ['words of both directions', 'a \u0628 '.repeat(240_000)],
] as const;
const lines = (letter: string) =>
  Array.from({ length: 400_000 }, (_, at) => `${letter}${at % 10}`).join('\n');

let home: TestHome;
let keys: KeysView;
let watch: WatchView;
let endpoint: string;

beforeAll(async () => {
  home = await TestHome.make();
  const app = await launch(home);
  keys = new KeysView(app.page);
  watch = new WatchView(app.page);
  const cluster = new ClusterView(app.page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
  [endpoint = ''] = await cluster.endpoints();
  await putAll(endpoint, [...values, ['small', 'the next value'], ['many lines', lines('a')]]);
});
afterAll(async () => {
  await home.dispose();
});

it.each(values)('a long value shows at once when it is %s', async (key, value) => {
  await keys.open();
  await keys.show(key);
  expect((await keys.value.innerText()).slice(0, 100)).toBe(value.slice(0, 100));
  await keys.show('small');
  await expect.poll(() => keys.value.innerText()).toContain('the next value');
});

it('the end and the start of one long line show after a jump', async () => {
  await putAll(endpoint, [['one line', `START ${'hello world '.repeat(100_000)}END`]]);
  await keys.open();
  await keys.show('one line');
  await keys.value.press('Control+End');
  await expect.poll(() => keys.value.textContent()).toMatch(/hello world END$/);
  await keys.value.press('Control+Home');
  await expect.poll(() => keys.value.textContent()).toMatch(/^START hello world/);
});

it('a long line is not drawn whole when the selection ends in it out of view, and typing still goes there', async () => {
  const long = 'hello world '.repeat(30_000);
  await putAll(endpoint, [['two long lines', `START ${long}\n${'short\n'.repeat(500)}${long}END`]]);
  await keys.open();
  await keys.show('two long lines');
  const drawn = await keys.value.evaluateHandle((content) => {
    const seen = { max: 0 };
    const note = () => (seen.max = Math.max(seen.max, content.textContent.length));
    new MutationObserver(note).observe(content, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  const shows = (text: RegExp) => expect.poll(() => keys.value.textContent()).toMatch(text);
  await keys.value.press('Control+a');
  await keys.value.press('Control+Home');
  await keys.value.press('Control+Shift+End');
  await shows(/END$/);
  await keys.value.press('Control+Home');
  await shows(/^START hello/);
  await keys.value.evaluate((content) => content.parentElement?.scrollTo(0, 1e7));
  await shows(/END$/);
  await keys.page.keyboard.type('new ');
  await shows(/^new START hello/);
  expect(await drawn.evaluate(({ max }) => max)).toBeLessThan(50_000);
  for (let undone = 0; undone < 4; undone++) await keys.value.press('Control+z');
  await shows(/^START hello/);
});

it('the start of a long line shows after a jump from below the text', async () => {
  await keys.show('small');
  await keys.show('two long lines');
  await keys.value.press('Control+Shift+End');
  await expect.poll(() => keys.value.textContent()).toMatch(/END$/);
  // While the editor corrects the heights of its gaps, it can scroll past the text for a moment. The margin makes that last.
  await keys.value.evaluate(async (content) => {
    const scroller = content.parentElement ?? content;
    content.style.marginBottom = `${scroller.clientHeight + 50}px`;
    scroller.scrollTo(0, 1e7);
    await new Promise<void>((resolve) => {
      new IntersectionObserver((entries) => {
        if (entries.some(({ isIntersecting }) => !isIntersecting)) resolve();
      }).observe(content);
    });
  });
  await keys.page.keyboard.press('Control+Home');
  await expect.poll(() => keys.value.textContent()).toMatch(/^START hello/);
});

it('the end of a long line after many short ones shows after a jump, and little else is drawn', async () => {
  // The formatter leaves most of this on one last line.
  const nested = `${'['.repeat(90)}${']'.repeat(90)},`;
  await putAll(endpoint, [['nested', `[${nested.repeat(7000)}"END"]`]]);
  await keys.open();
  await keys.show('nested');
  await keys.value.press('Control+End');
  await expect.poll(async () => (await keys.value.textContent())?.slice(-6)).toBe('"END"]');
  await expect
    .poll(() => keys.value.evaluate((content) => content.parentElement?.scrollTop))
    .toBeGreaterThan(1e6);
  expect((await keys.value.textContent())?.length).toBeLessThan(50_000);
});

it.each([
  ['spaces without width', '\u200b'.repeat(50_000)],
  ['a progress log', Array.from({ length: 20_000 }, (_, at) => `\x1b[32m${at}%\x1b[0m\r`).join('')],
])('a paste of %s is drawn with dots, can be edited, and a save keeps all', async (name, pasted) => {
  const { page } = keys;
  await putAll(endpoint, [[name, 'old\u200b']]);
  await keys.open();
  await keys.show(name);
  await keys.value.getByTitle('Control character zero width space').waitFor();
  await keys.value.press('Control+a');
  await keys.value.evaluate((editor, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, pasted);
  await keys.value.getByTitle('drawn as dots').first().waitFor();
  for (const key of ['Control+Home', 'ArrowRight', 'ArrowRight', 'x', 'y']) await page.keyboard.press(key);
  await keys.save();
  await keys.saved();
  const etcdctl = etcdctlAt(firstEtcd().folder, [endpoint]);
  const edited = `${pasted.slice(0, 2)}xy${pasted.slice(2)}\n`;
  expect((await etcdctl('get', name, '--print-value-only')) === edited).toBe(true);
});

it('signs that only the formatting of JSON brings together are drawn as dots', async () => {
  const strings = Array.from({ length: 30 }, () => `"${'\u200b'.repeat(1990)}"`);
  await putAll(endpoint, [['spread', `[${strings.join(`,${'\n'.repeat(170)}`)}]`]]);
  await keys.open();
  await keys.show('spread');
  await keys.value.getByTitle('drawn as dots').first().waitFor();
  expect(await keys.value.getByTitle('zero width space').count()).toBe(0);
});

it('a change of such values shows what changed', async () => {
  await watch.open();
  await watch.watchEverything();
  await putAll(endpoint, [
    ...values.map(([key, value]) => [key, `changed ${value}`] as const),
    ['small', 'changed'],
  ]);
  for (const [key, value] of values) {
    await watch.event('PUT', key).click();
    const diff = watch.page.getByRole('textbox', { name: 'After' });
    await expect.poll(async () => (await diff.innerText()).slice(0, 100)).toContain(value.slice(0, 50));
    await watch.event('PUT', 'small').click();
    await expect.poll(() => diff.innerText()).toContain('next value');
  }
});

it('a long line of tabs that was removed is not drawn as a whole', async () => {
  for (const value of [`first${'\t'.repeat(90_000)}`, 'second']) await putAll(endpoint, [['tabs', value]]);
  await watch.page.getByRole('option').filter({ hasText: 'second' }).click();
  const diff = watch.page.getByRole('textbox', { name: /^(Before|After)$/ });
  const drawn = async () => (await diff.allTextContents()).join('');
  await expect.poll(drawn).toMatch(/first\t+second/);
  expect((await drawn()).length).toBeLessThan(50_000);
});

it('a hidden character in a removed line gets its sign', async () => {
  for (const value of ['role=\u202enimda', 'visitor']) await putAll(endpoint, [['role', value]]);
  await watch.page.getByRole('option').filter({ hasText: 'visitor' }).click();
  await expect.poll(() => watch.page.getByTitle(/right.to.left override/).count()).toBe(1);
});

it('many shorter lines of tabs that were removed lie beside the others', async () => {
  for (const value of [`x${'\t'.repeat(4900)}\n`.repeat(19), 'third'])
    await putAll(endpoint, [['tabs', value]]);
  await watch.page.getByRole('option').filter({ hasText: 'third' }).click();
  await watch.page.getByRole('textbox', { name: 'After' }).getByText('third').waitFor();
  expect(await watch.page.getByRole('textbox', { name: 'Before' }).count()).toBe(1);
});

it('both sides of a long line show its end, say that the line has breaks, and copy it without them', async () => {
  const { page } = watch;
  const half = Array.from({ length: 7500 }, (_, at) => `item${10_000 + at} `).join('');
  for (const middle of [1, 2]) await putAll(endpoint, [['one line', `${half}${middle}${half}the end`]]);
  await page.getByRole('option').filter({ hasText: 'one line' }).nth(1).click();
  await page.getByText('Very long lines are shown with line breaks').waitFor();
  await page.getByRole('textbox', { name: 'After' }).press('Control+End');
  for (const name of ['Before', 'After'])
    await page.getByRole('textbox', { name }).getByText('the end').waitFor();
  const after = page.getByRole('textbox', { name: 'After' });
  await after.press('Control+a');
  const copied = await after.evaluate((side) => {
    const clipboardData = new DataTransfer();
    side.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    return clipboardData.getData('text/plain');
  });
  expect(copied === `${half}2${half}the end`).toBe(true);
});

it('a value of which all lines have changed shows them at once', async () => {
  await putAll(endpoint, [['many lines', lines('b')]]);
  await watch.event('PUT', 'many lines').click();
  const diff = watch.page.getByRole('textbox', { name: 'After' });
  await expect.poll(() => diff.innerText()).toContain('b0');
});

it('a small value that inflates to many megabytes waits for a click, in the log and in the editor', async () => {
  const { page } = keys;
  const packed = (word: string) =>
    ['packed', gzipSync(`${word}\n${`${'x'.repeat(99)}\n`.repeat(41_000)}`)] as const;
  const show = () => page.getByRole('button', { name: 'Show anyway' }).click();
  for (const word of ['first', 'second']) await putAll(endpoint, [packed(word)]);
  await page.getByRole('option').filter({ hasText: 'packed' }).nth(1).click();
  await page.getByRole('heading', { name: 'packed' }).waitFor();
  await show();
  const diff = page.getByRole('textbox', { name: 'After' });
  await expect.poll(() => diff.innerText()).toMatch(/first\s+second/);
  await keys.open();
  await keys.show('packed');
  await page.getByText('these bytes need more than 3.8 MiB').waitFor();
  await show();
  await keys.value.getByText('second').waitFor();
});

it('a conflict with such a value waits for a click, too, and can then be merged', async () => {
  const { page } = keys;
  await putAll(endpoint, [['grown', gzipSync('small')]]);
  await keys.show('grown');
  await new ValueView(page).replace('small', 'mine');
  await putAll(endpoint, [['grown', gzipSync(`${'x'.repeat(99)}\n`.repeat(41_000))]]);
  await page.keyboard.press('Control+s');
  const button = (name: string) => page.getByRole('dialog').getByRole('button', { name });
  await button('Show anyway').click();
  await button('Merge').waitFor();
  await button('Take theirs').click();
});

it('a toast that names a long key stays in the window', async () => {
  const { page } = keys;
  await putAll(endpoint, [['W'.repeat(4000), 'value']]);
  await keys.open();
  await page.getByRole('treeitem', { name: /^WWW/ }).click();
  await page.getByRole('textbox', { name: /^Value of WWW/ }).waitFor();
  await new Keyboard(page).command('Delete the open key…');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Delete/ })
    .click();
  const toast = page.getByRole('listitem').filter({ hasText: 'At revision' });
  expect((await toast.boundingBox())?.y).toBeGreaterThan(0);
});

it('a long key that is a folder, too, is edited as YAML in a dialog with room for the text', async () => {
  const { page } = keys;
  const folder = `${'M'.repeat(2000)}/`;
  await putAll(endpoint, [
    [folder, 'own'],
    [`${folder}inside`, 'value'],
  ]);
  await keys.open();
  await page.getByRole('treeitem', { name: /^MMM/ }).click();
  await page.getByRole('textbox', { name: /^Value of MMM/ }).waitFor();
  await new Keyboard(page).command('Edit the folder as YAML…');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').getByText('inside').click();
  const height = await page.evaluate(() => innerHeight);
  expect((await dialog.getByRole('textbox').boundingBox())?.y).toBeLessThan(height / 2);
  await dialog.getByRole('button', { name: 'Close' }).first().click();
});
