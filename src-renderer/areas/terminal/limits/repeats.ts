import type { Terminal } from '@xterm/xterm';

/** Sequences that xterm carries out once for each of their count: tabs, lines that come, go and scroll, a character again. */
const REPEATED = { I: 'cols', Z: 'cols', b: 'cols', L: 'rows', M: 'rows', S: 'rows', T: 'rows' } as const;

/**
 * Leaves out each sequence with a count above the lines or columns of the screen. No program needs one, but any value
 * that is printed can have it: 13 bytes of a key would keep the window busy for hours.
 */
export function refuseEndlessRepeats(terminal: Terminal): void {
  for (const [final, most] of Object.entries(REPEATED))
    terminal.parser.registerCsiHandler(
      { final },
      ([count]) => typeof count === 'number' && count > terminal[most],
    );
}

/** The sequences that set and restore colours (palette, text, background, cursor), and how many parameters a colour takes. */
const COLOURS = { 4: 2, 10: 1, 11: 1, 12: 1, 104: 1, 110: 1, 111: 1, 112: 1 };
const PALETTE = 256;
/** Colours that up to 64 KiB of output may change. A program can restore each one of the palette, and then set its own. */
const MOST_COLOURS = 2 * PALETTE;

/**
 * Leaves out each sequence with more colours than the palette has, and all sequences after too many colours. Xterm draws the
 * screen again for each colour, and takes a sequence without a rest. Call what it returns before each part of the output, to start
 * the count again.
 */
export function refuseEndlessColours(terminal: Terminal): () => void {
  let left = MOST_COLOURS;
  for (const [code, each] of Object.entries(COLOURS))
    terminal.parser.registerOscHandler(Number(code), (data) => {
      const colours = data.split(';', PALETTE * each + 1).length / each;
      if (colours > Math.min(PALETTE, left)) return true;
      left -= colours;
      return false;
    });
  return () => (left = MOST_COLOURS);
}
