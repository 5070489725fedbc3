/** The exit codes of every command. */
export const FINE = 0;
export const FINDING = 1;
export const COULD_NOT_RUN = 2;
/** What a shell reports of a program that Ctrl+C ended. */
export const INTERRUPTED = 130;

/** Ends a command with COULD_NOT_RUN. A failure of the engine needs no wrapping: it has the window's text. */
export class CommandError extends Error {
  override readonly name = 'CommandError';

  /**
   * @param code What a script can compare, such as `NO_CLUSTER`.
   * @param what What happened.
   * @param next What to do about it.
   */
  constructor(
    readonly code: string,
    what: string,
    readonly next = '',
  ) {
    super(what);
  }
}
