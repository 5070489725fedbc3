import { errorText } from '../base/failure';
import { writeAtomically } from '../base/files/atomic-file';
import { assertFolderIsOurs } from '../base/files/own-folder';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { Log } from '../base/log';

/** A file whose one line follows a state, for the etcdctl of a terminal. */
export class LiveFile implements Disposable {
  readonly #line: Live<string>;
  readonly #following: Disposable;
  #written = '';

  /**
   * Writes `file`, and again at each change until it is disposed of, which blocks for a few ms each time. `atStart` is what the
   * terminal began with. Throws the system's error when the first write fails. A later failure is logged, and the next
   * change writes again.
   */
  constructor(
    readonly file: string,
    readonly atStart: string,
    line: Live<string>,
    log: Log,
  ) {
    this.#line = line;
    this.#write();
    this.#following = line.onChange(() => {
      try {
        this.#write();
      } catch (error) {
        log.warn('a file of a terminal could not be written', { file, reason: errorText(error) });
      }
    });
  }

  dispose(): void | Promise<void> {
    return this.#following.dispose();
  }

  #write(): void {
    const { value } = this.#line;
    if (value === this.#written) return;
    assertFolderIsOurs(this.file);
    writeAtomically(this.file, `${value}\n`);
    this.#written = value;
  }
}
