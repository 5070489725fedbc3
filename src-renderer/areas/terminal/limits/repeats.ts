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

/** The sequences that set and restore colours of the palette, and how many parameters all 256 colours take. */
const COLOURS = [
  [4, 512],
  [104, 256],
] as const;

/**
 * Leaves out each sequence with more colours than the palette has. Xterm takes all of them without a rest, and needs seconds for
 * each 100 kB.
 */
export function refuseEndlessColours(terminal: Terminal): void {
  for (const [code, most] of COLOURS)
    terminal.parser.registerOscHandler(code, (data) => data.split(';', most + 1).length > most);
}
