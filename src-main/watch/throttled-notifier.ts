import type { Disposable } from '../base/lifecycle';

/** Nobody reads a figure that changes more often, and each change costs a window a frame. Milliseconds. */
const EVERY_MS = 500;

/** Reports figures that change all the time: the first change at once, further ones twice a second. */
export class ThrottledNotifier implements Disposable {
  #timer: NodeJS.Timeout | undefined;
  #isDue = false;
  #disposed = false;

  /** `moves` says whether the figures will change by themselves, as a rate does after the last event. */
  constructor(
    private readonly tell: () => void,
    private readonly moves: () => boolean = () => false,
  ) {}

  readonly changed = (): void => {
    this.#isDue = true;
    if (!this.#timer) this.#tick();
  };

  dispose(): void {
    this.#disposed = true;
    clearTimeout(this.#timer);
  }

  #tick(): void {
    this.#timer = undefined;
    if (!this.#isDue || this.#disposed) return;
    this.#isDue = this.moves();
    this.#timer = setTimeout(() => this.#tick(), EVERY_MS);
    this.tell();
  }
}
