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
    ['paths', 'C:\\new\r\nC:\\new\r\n'],
    ['greeting', 'Welcome\r\nback\r\n'],
    ['binary', Buffer.from('word\xff', 'latin1')],
    ['counted', 'x x x'],
    ['colours', '{"a": "word", "b": "word"}'],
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

it('takes a plain query and its replacement as they are, also from the selection', async () => {
  await keys.show('paths');
  for (const key of ['Control+Home', 'Shift+End', 'Control+f']) await keys.value.press(key);
  await expect.poll(marked).toEqual(['C:\\new', 'C:\\new']);
  expect(await field('Find').inputValue()).toBe('C:\\new');
  for (const key of ['Control+a', 'Control+f']) await keys.value.press(key);
  expect(await field('Find').inputValue()).toBe('C:\\new');
  await field('Replace with').fill('D:\\new\\temp');
  await click('Replace all');
  await expect.poll(() => keys.value.innerText()).toMatch(/^D:\\new\\temp/);
  expect(await keys.value.locator('.cm-return').count()).toBe(2);
});

it('types before the CRLF of a line, after End and after a click behind the line', async () => {
  const { keyboard } = keys.page;
  const lines = keys.value.locator('.cm-line');
  await keys.show('greeting');
  for (const key of ['Control+Home', 'End']) await keys.value.press(key);
  await keyboard.type(' home');
  for (const word of [' again', '!']) {
    await lines.nth(1).click();
    await keyboard.type(word);
  }
  await keyboard.press('Enter');
  await keyboard.type('Ann');
  await expect.poll(() => lines.allTextContents()).toEqual(['Welcome homeCR', 'back again!CR', 'AnnCR', '']);
});

it('says how many matches it replaced, and undoes that while a button has the focus', async () => {
  await findIn('counted', 'x');
  await field('Replace with').fill('y');
  await click('Replace all');
  await expect.poll(note).toBe('Replaced 3 matches.');
  await keys.page.keyboard.press('Control+z');
  await expect.poll(marked).toEqual(['x', 'x', 'x']);
  expect(await note()).toBe('');

  await click('Next');
  await click('Replace');
  await expect.poll(() => keys.value.innerText()).toBe('y x x');
  await keys.page.keyboard.press('Control+z');
  await expect.poll(() => keys.value.innerText()).toBe('x x x');
  await keys.page.keyboard.press('Control+Shift+Z');
  await expect.poll(() => keys.value.innerText()).toBe('y x x');
  // A field undoes its own typing.
  await field('Replace with').press('Control+z');
  expect(await keys.value.innerText()).toBe('y x x');
});

/** The contrast of each match's text, with the editor's selection behind it. */
function contrasts(): Promise<number[]> {
  return keys.value.locator('.cm-searchMatch').evaluateAll((marks) => {
    const luminance = (layers: string[]) => {
      const canvas = new OffscreenCanvas(1, 1).getContext('2d');
      if (!canvas) return NaN;
      for (const layer of layers) {
        canvas.fillStyle = layer;
        canvas.fillRect(0, 0, 1, 1);
      }
      const [red = 0, green = 0, blue = 0] = [...canvas.getImageData(0, 0, 1, 1).data].map((byte) =>
        byte <= 10 ? byte / 3294.6 : ((byte / 255 + 0.055) / 1.055) ** 2.4,
      );
      return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
    };
    const selection = document.querySelector('.cm-selectionBackground');
    return marks.map((mark) => {
      const text = [...mark.querySelectorAll('*')].at(-1) ?? mark;
      const grounds: string[] = [];
      for (let each: Element | null = text; each; each = each.parentElement) {
        grounds.unshift(getComputedStyle(each).backgroundColor);
        if (selection && each.matches('.cm-content'))
          grounds.unshift(getComputedStyle(selection).backgroundColor);
      }
      const ratio = luminance([getComputedStyle(text).color]) / luminance(grounds);
      return Math.max(ratio, 1 / ratio);
    });
  });
}

it.each(['dark', 'light'] as const)('keeps matches readable in the %s theme', async (colorScheme) => {
  await keys.page.emulateMedia({ colorScheme });
  await keys.page.locator(`html[data-theme=${colorScheme}]`).waitFor();
  await findIn('colours', 'word');
  await click('Next');
  await expect.poll(selected).toEqual(['word']);
  await expect.poll(async () => Math.min(...(await contrasts()))).toBeGreaterThanOrEqual(4.5);
});

it('offers no replacing in a text that is read-only', async () => {
  await keys.show('binary');
  await keys.page.getByRole('radio', { name: 'Text' }).click();
  await keys.value.press('Control+f');
  await field('Find').fill('word');
  await expect.poll(marked).toEqual(['word']);
  expect(
    await bar()
      .getByRole('button', { name: /^Replace/ })
      .count(),
  ).toBe(0);
  expect(await field('Replace with').count()).toBe(0);
});
