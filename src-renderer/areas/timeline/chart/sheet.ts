import type { Domain } from './domain';

/** Px of the page: one lane with the air above it, the band in it, a row of the clients, and the axis. */
export const LANE = 32;
export const BAND = 16;
export const CLIENT_ROW = 36;
export const AXIS = 20;

/** What the parts of the picture are drawn on. */
export class Sheet {
  readonly #tokens = new Map<string, string>();

  /** `left` is the room for names. Px of the page. */
  constructor(
    readonly context: CanvasRenderingContext2D,
    readonly style: CSSStyleDeclaration,
    readonly domain: Domain,
    readonly left: number,
    readonly width: number,
  ) {
    context.textBaseline = 'middle';
    context.font = `12px ${style.fontFamily}`;
  }

  /** Where a time is, as far as the picture goes. */
  xOf(at: number): number {
    const share = (at - this.domain.from) / (this.domain.to - this.domain.from);
    return this.left + Math.min(1, Math.max(0, share)) * (this.width - this.left);
  }

  /** Draws in a colour of the theme from now on. */
  use(token: string): CanvasRenderingContext2D {
    const colour = this.#tokens.get(token) ?? this.style.getPropertyValue(`--${token}`);
    this.#tokens.set(token, colour);
    this.context.fillStyle = this.context.strokeStyle = colour;
    return this.context;
  }

  /** As `write`, and clears the lines that would cross the text. */
  writeOver(texts: readonly string[], token: string, x: number, y: number, room: number): number {
    this.context.clearRect(x, y - 6, this.write(texts, token, x, y, room), 12);
    return this.write(texts, token, x, y, room);
  }

  /** Writes the first of the texts that has room; returns its width, 0 when none has. */
  write(texts: readonly string[], token: string, x: number, y: number, room: number): number {
    for (const text of texts) {
      // Measuring takes time, and a picture can have thousands of flags without any room.
      if (text.length > room) continue;
      const { width } = this.context.measureText(text);
      if (width > room) continue;
      this.use(token).fillText(text, x, y);
      return width;
    }
    return 0;
  }
}
