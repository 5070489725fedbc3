/** A longer text takes more than a frame to become bytes and be compared. Characters. */
const LONG = 200_000;
const PAUSE_MS = 500;

/**
 * Decides when an editor reports its text: at each change, but for a long text only at the first change of a burst and
 * after the last. The first one makes it an unsaved edit, which nothing replaces or drops unasked.
 */
export class Typing {
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isDue = false;

  constructor(private readonly report: () => void) {}

  changed(length: number): void {
    this.#isDue = true;
    if (length <= LONG || this.#timer === undefined) this.flush();
    clearTimeout(this.#timer);
    if (length > LONG) this.#timer = setTimeout(this.flush, PAUSE_MS);
  }

  /** Reports what is held back, and ends the burst. */
  readonly flush = (): void => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (!this.#isDue) return;
    this.#isDue = false;
    this.report();
  };
}
