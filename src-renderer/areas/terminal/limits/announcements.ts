import type { Terminal } from '@xterm/xterm';

/** Xterm announces 20 lines at most, so this bounds all that it announces. Characters. */
const MAX_LINE_LENGTH = 200;

/** What tells xterm's live region of each printed character. Xterm does not publish it. */
interface Core {
  readonly _inputHandler: { readonly _onA11yChar: { fire: (char: string) => void } };
}

/** Breaks long lines in what a screen reader is told. Otherwise it would read out the whole of a printed value, up to megabytes. */
export function limitAnnouncements(terminal: Terminal): void {
  const printed = (Reflect.get(terminal, '_core') as Core)._inputHandler._onA11yChar;
  const fire = printed.fire.bind(printed);
  let length = 0;
  terminal.onLineFeed(() => (length = 0));
  printed.fire = (char) => {
    fire(char);
    if (++length % MAX_LINE_LENGTH === 0) fire('\n');
  };
}
