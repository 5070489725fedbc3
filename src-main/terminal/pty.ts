/** Columns and rows of a terminal. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

export interface PtyStart {
  readonly file: string;
  readonly args: readonly string[];
  /** The whole environment: nothing is inherited. */
  readonly env: Readonly<Record<string, string>>;
  readonly folder: string;
  readonly size: Size;
}

export interface PtyEnd {
  readonly code: number;
  /** The number of the signal that ended it; 0 for none. */
  readonly signal: number;
}

/** A program on a pseudo-terminal, the leader of its own session. */
export interface Pty {
  readonly pid: number;
  /** Resolves when the program can read all of it, so that whoever types more waits; never fails. */
  write(data: Uint8Array): Promise<void>;
  resize(size: Size): void;
  /** Stops reading; the program blocks once the system's own buffer (some KiB) is full. */
  pause(): void;
  resume(): void;
  /** On Windows, closes the console and ends its programs. Does nothing elsewhere, where signals end them. */
  closeConsole(): void;
}

export interface PtyEvents {
  data(bytes: Uint8Array): void;
  /** Called after the last data. */
  end(end: PtyEnd): void;
}

export type SpawnPty = (start: PtyStart, events: PtyEvents) => Pty;
