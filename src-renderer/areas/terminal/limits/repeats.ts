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
  // A screen full of combined characters is slow to draw, and curses repeats only plain ones.
  terminal.parser.registerCsiHandler({ final: 'b' }, () => {
    const { active } = terminal.buffer;
    const line = active.getLine(active.baseY + active.cursorY);
    // A wide character takes two cells.
    return [1, 2].some((back) => /../su.test(line?.getCell(active.cursorX - back)?.getChars() ?? ''));
  });
}

/** The sequences that set and restore colours (palette, text, background, cursor), and how many parameters a colour takes. */
const COLOURS = { 4: 2, 10: 1, 11: 1, 12: 1, 104: 1, 110: 1, 111: 1, 112: 1 };
const PALETTE = 256;
/** How often up to 64 KiB of output may redraw the screen. A program can restore each colour of the palette, and then set its own. */
const MOST_REDRAWS = 2 * PALETTE;

/** Modes that are costly to switch: a blinking cursor, the alternate screen, and newline mode. */
const COSTLY_MODES: readonly (readonly [{ prefix?: string }, readonly unknown[]])[] = [
  [{ prefix: '?' }, [12, 47, 1047, 1049]],
  [{}, [20]],
];

/**
 * Xterm draws the screen again for each colour, costly mode, reset and alignment test, and never yields within a sequence. So this leaves out each
 * sequence with more colours than the palette has, and all of them once there have been too many. Call what it returns before each
 * part of the output, to start the count again.
 */
export function refuseEndlessRedraws(terminal: Terminal): () => void {
  let left = MOST_REDRAWS;
  for (const [code, each] of Object.entries(COLOURS))
    terminal.parser.registerOscHandler(Number(code), (data) => {
      const colours = data.split(';', PALETTE * each + 1).length / each;
      if (colours > Math.min(PALETTE, left)) return true;
      left -= colours;
      return false;
    });
  const isTooMany = () => left-- <= 0;
  terminal.parser.registerEscHandler({ final: 'c' }, isTooMany);
  terminal.parser.registerEscHandler({ intermediates: '#', final: '8' }, isTooMany);
  for (const [kind, costly] of COSTLY_MODES)
    for (const final of ['h', 'l'])
      terminal.parser.registerCsiHandler({ ...kind, final }, (modes) =>
        modes.some((mode) => costly.includes(mode) && isTooMany()),
      );
  return () => (left = MOST_REDRAWS);
}
