import type { Terminal } from '@xterm/xterm';

/** Xterm announces 20 lines at most, so this bounds all that it announces. Characters. */
const LONGEST_LINE = 200;

/** What tells xterm's live region of each printed character and tab. Xterm does not publish it. */
interface Core {
  readonly _inputHandler: {
    readonly _onA11yChar: { fire: (char: string) => void };
    readonly _onA11yTab: { fire: (columns: number) => void };
  };
}

/** Breaks long lines in what a screen reader is told: a browser took 24 s to lay out a line of 100,000 accents there. */
export function limitAnnouncements(terminal: Terminal): void {
  const { _onA11yChar: printed, _onA11yTab: tabbed } = (Reflect.get(terminal, '_core') as Core)._inputHandler;
  const fire = printed.fire.bind(printed);
  let length = 0;
  terminal.onLineFeed(() => (length = 0));
  printed.fire = (char) => {
    fire(char);
    if (++length % LONGEST_LINE === 0) fire('\n');
  };
  // Xterm would announce a space for each column, and those would not be counted.
  tabbed.fire = () => printed.fire(' ');
}
