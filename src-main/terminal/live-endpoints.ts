import { errorText } from '../base/failure';
import { writeAtomically } from '../base/files/atomic-file';
import { assertFolderIsOurs } from '../base/files/own-folder';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { Log } from '../base/log';

/** A file with the current endpoints on one line, as in ETCDCTL_ENDPOINTS, for the etcdctl of a terminal. */
export class LiveEndpoints implements Disposable {
  readonly #endpoints: Live<string>;
  readonly #following: Disposable;
  #written = '';

  /**
   * Writes `file`, and again at each change until it is disposed of, which blocks for a few ms each time. `atStart` is
   * the terminal's own ETCDCTL_ENDPOINTS: with another value, the user chose the endpoints. Throws the system's error
   * when the first write fails. A later failure is logged, and the next change writes again.
   */
  constructor(
    readonly file: string,
    readonly atStart: string,
    endpoints: Live<string>,
    log: Log,
  ) {
    this.#endpoints = endpoints;
    this.#write();
    this.#following = endpoints.onChange(() => {
      try {
        this.#write();
      } catch (error) {
        log.warn('the endpoints of a terminal could not be written', { reason: errorText(error) });
      }
    });
  }

  dispose(): void | Promise<void> {
    return this.#following.dispose();
  }

  #write(): void {
    const { value } = this.#endpoints;
    if (value === this.#written) return;
    assertFolderIsOurs(this.file);
    writeAtomically(this.file, `${value}\n`);
    this.#written = value;
  }
}
