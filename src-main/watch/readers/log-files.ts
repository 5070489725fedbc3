import type { FailedFile, FileInfo, FilePurpose } from '@shared/contract/watch';
import type { Disposable } from '../../base/lifecycle';
import type { Followed } from './backlog';
import { LogFile, type LogFileOptions } from './log-file';

/** The files of one watch: the latest one for each purpose. */
export class LogFiles implements Disposable {
  readonly #files = new Map<FilePurpose, LogFile>();
  #disposed = false;

  /** Calls `changed` after each change of `infos`. */
  constructor(
    private readonly watch: Followed,
    private readonly changed: () => void,
  ) {}

  get infos(): FileInfo[] {
    return [...this.#files.values()].map(({ info }) => info);
  }

  get failed(): FailedFile[] {
    return this.infos.flatMap(({ path, failure }) => (failure ? { path, failure } : []));
  }

  /** Starts to write a file, and finishes the previous one of its purpose. */
  async start(options: LogFileOptions): Promise<void> {
    const previous = this.#files.get(options.purpose);
    this.#files.set(options.purpose, new LogFile(this.watch, options, this.changed));
    this.changed();
    await previous?.dispose();
    // The watch may have been stopped while the file was created.
    if (this.#disposed) await this.dispose();
  }

  async stop(purpose: FilePurpose): Promise<void> {
    await this.#files.get(purpose)?.dispose();
  }

  /** Forgets a file unless it is still being written. */
  dismiss(purpose: FilePurpose): void {
    if (this.#files.get(purpose)?.info.state !== 'writing') this.#files.delete(purpose);
    this.changed();
  }

  async dispose(): Promise<void> {
    this.#disposed = true;
    await Promise.all([...this.#files.values()].map((file) => file.dispose()));
  }
}
