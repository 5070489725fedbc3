import { randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { encode } from '@msgpack/msgpack';
import type { Page } from 'playwright-core';
import { e2eHost, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { putAll } from '../support/etcd/put-all';
import { KeysView } from '../support/views/keys-view';
import { ClusterView } from '../support/views/cluster-view';
import { createByOneClick } from './cluster';
import { framesWhile } from './frames';
import { median, print } from './measure';
import { statusBarSays } from './window';
import { BareWriter } from './writer';

/** etcd's limit for a request, less some room for the key. */
const SIZE = 1.5 * 1024 * 1024 - 1024;
const ROUNDS = 5;
/** What a click left to draw, or to check, must not be counted for the next. Milliseconds. */
const REST_MS = 1000;

/** One line of JSON of that many bytes. */
function oneLine(bytes: number): string {
  const item = (id: number) => ({
    id,
    name: `item ${id}`,
    on: id % 2 === 0,
    tags: ['a', 'b'],
    size: id * 1.5,
  });
  const items: unknown[] = [];
  for (let length = 2; length < bytes; length += JSON.stringify(items.at(-1)).length + 1)
    items.push(item(items.length));
  return JSON.stringify(items);
}

const YAML_ITEM = '- name: item\n  tags: [a, b]\n';

/** By their keys. Of gzip and MessagePack, it is the JSON that has that size. */
function largeValues(): [string, string | Buffer][] {
  return [
    ['json', oneLine(SIZE)],
    ['hex', randomBytes(SIZE)],
    ['file.yaml', YAML_ITEM.repeat(SIZE / YAML_ITEM.length)],
    ['gzip', gzipSync(oneLine(SIZE))],
    ['msgpack', Buffer.from(encode(JSON.parse(oneLine(SIZE))))],
  ];
}

/** Opens a key and types ten characters a second; returns the frames meanwhile. */
async function typing(keys: KeysView, key: string) {
  const { page } = keys;
  await openMs(page, key);
  await keys.value.focus();
  await page.waitForTimeout(REST_MS);
  const frames = await framesWhile(page, () => page.keyboard.type('0'.repeat(30), { delay: 100 }));
  await page.getByRole('button', { name: 'Discard' }).click();
  return frames;
}

/** Clicks a row of the tree in the page; returns the milliseconds until its value is first painted, and until the editor has all of it. */
function openMs(page: Page, key: string): Promise<{ first: number; whole: number }> {
  return page.evaluate(async (name) => {
    const row = document.querySelector<HTMLElement>(`[role="treeitem"][aria-label="${name}"]`);
    if (!row) throw new Error(`There is no row ${name}`);
    const begin = performance.now();
    row.click();
    const shows = (part: string) =>
      Boolean(document.querySelector(`[role="textbox"][aria-label="${part} of ${name}"]`)?.textContent);
    async function painted(isThere: () => boolean): Promise<number> {
      do await new Promise((resolve) => requestAnimationFrame(resolve));
      while (!isThere());
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      return performance.now() - begin;
    }
    const [first, whole] = await Promise.all([
      painted(() => shows('Start') || shows('Value')),
      painted(() => shows('Value')),
    ]);
    return { first, whole };
  }, key);
}

/** Presses Save; returns the milliseconds until there is nothing left to save. */
function saveMs(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const button = () =>
      [...document.querySelectorAll('button')].find((each) => each.textContent.trim() === 'Save');
    const begin = performance.now();
    button()?.click();
    do await new Promise((resolve) => requestAnimationFrame(resolve));
    while (!button()?.disabled || button()?.ariaBusy === 'true');
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    return performance.now() - begin;
  });
}

/** How long etcd takes to write `value` without the app. Milliseconds. */
async function barePutMs(endpoint: string, value: string): Promise<number> {
  const writer = new BareWriter(endpoint);
  try {
    const put = () => writer.put([{ key: Buffer.from('bare'), value: Buffer.from(value) }], 10_000);
    // The first call also connects.
    await put();
    const begin = performance.now();
    await put();
    return performance.now() - begin;
  } finally {
    writer.dispose();
  }
}

/** Measures how long a value of 1.5 MiB takes to open in several formats, its frames while it is typed in, and a save. */
export async function value(): Promise<void> {
  const home = await TestHome.make();
  const app = await launch(home);
  const { page } = app;
  try {
    await createByOneClick(page);
    await statusBarSays(page, ['3/3 up', 'leader n']);
    const [endpoint = ''] = await new ClusterView(page).endpoints();
    const large = largeValues();
    await putAll(endpoint, [...large, ['small', 'v']]);
    const keys = new KeysView(page);
    await keys.open();
    await keys.row('small').waitFor();
    for (const [key] of large) {
      const [first, whole, small]: [number[], number[], number[]] = [[], [], []];
      for (let round = 0; round < ROUNDS; round++) {
        small.push((await openMs(page, 'small')).whole);
        await page.waitForTimeout(REST_MS);
        const opened = await openMs(page, key);
        first.push(opened.first);
        whole.push(opened.whole);
        await page.waitForTimeout(REST_MS);
      }
      const floor = median(small);
      print({ name: `value.open.${key}.${e2eHost}`, value: median(first), unit: 'ms', floor });
      print({ name: `value.whole.${key}.${e2eHost}`, value: median(whole), unit: 'ms', floor });
    }
    const floor = await typing(keys, 'small');
    for (const key of ['json', 'file.yaml', 'hex']) {
      const { p95 } = await typing(keys, key);
      print({ name: `value.type.${key}.p95.${e2eHost}`, value: p95, unit: 'ms', floor: floor.p95 });
    }
    await openMs(page, 'json');
    await page.getByRole('radio', { name: 'Text' }).click();
    const saved: number[] = [];
    const put: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      put.push(await barePutMs(endpoint, oneLine(SIZE)));
      await keys.value.click();
      await page.keyboard.press('Control+Home');
      await page.keyboard.type(' ');
      await page.waitForTimeout(REST_MS);
      saved.push(await saveMs(page));
      await page.waitForTimeout(REST_MS);
    }
    print({ name: `value.save.json.${e2eHost}`, value: median(saved), unit: 'ms', floor: median(put) });
  } finally {
    await app.close();
    await home.dispose();
  }
}
