import { SearchAddon } from '@xterm/addon-search';
import { type IBufferRange, Terminal } from '@xterm/xterm';
import { expect, it } from 'vitest';
import { searchByRows } from './search-by-rows';

/** A terminal that is not open has no selection of its own. */
class Selecting extends Terminal {
  readonly hits: number[][] = [];
  #range: IBufferRange | undefined;

  override select(x: number, y: number, size: number): void {
    this.hits.push([y, x, size]);
    const end = { x: (x + size) % this.cols, y: y + Math.floor((x + size) / this.cols) };
    this.#range = { start: { x, y }, end };
  }
  override getSelectionPosition(): IBufferRange | undefined {
    return this.#range;
  }
}

it.each([
  ['in any case', 'Key key\r\na KEY', 'key', '0,0,3 0,4,3 1,2,3'],
  ['across the end of a row', '12345678key key', 'key', '0,8,3 1,2,3'],
  ['across several rows', '12345678a-rather-long-key', 'a-rather-long-key', '0,8,17'],
  ['with a blank at the end of a row', '12345678a b', 'a b', '0,8,3'],
  ['not across the end of a line', '12345678ke\r\ny key', 'key', '1,2,3'],
  ['behind wide letters and accents', '\u4e2de\u0301\u{1d49c}key', 'key', '0,4,3'],
  ['with a wide letter that had no room', '12345678a\u4e2d', 'a\u4e2d', '0,8,4'],
  ['with a sigma at the end of a row', '12345678\u0391\u03a3\u0391', '\u0391\u03a3\u0391', '0,8,3'],
])('finds each hit in both directions, %s', async (_, printed, term, told) => {
  const hits = told.split(' ');
  for (const find of ['findNext', 'findPrevious'] as const) {
    const terminal = new Selecting({ allowProposedApi: true, cols: 10 });
    const search = new SearchAddon();
    terminal.loadAddon(search);
    searchByRows(terminal, search);
    await new Promise<void>((resolve) => terminal.write(printed, resolve));
    const round = find === 'findNext' ? hits : hits.toReversed();
    for (let step = 0; step < 2 * hits.length; step++) search[find](term);
    expect(terminal.hits.map(String)).toEqual([...round, ...round]);
    terminal.dispose();
  }
});
