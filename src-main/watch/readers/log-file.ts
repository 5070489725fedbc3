import { access, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { EventFilter, FileInfo, FilePurpose } from '@shared/contract/watch';
import { errorText, Failure, isFailure } from '../../base/failure';
import { fileFailure } from '../../base/files/file-failure';
import { freeBytes } from '../../base/files/free-space';
import type { Disposable } from '../../base/lifecycle';
import { EventLoopYielder } from '../../base/scheduling/slices';
import type { Entry } from '../log/event-log';
import { type Matcher, matcherOf } from '../log/matcher';
import { Backlog, type Followed } from './backlog';
import { jsonLine } from './json-line';
import type { NewFile } from './new-file';

export interface LogFileOptions extends NewFile {
  readonly purpose: FilePurpose;
  readonly filter: EventFilter;
}

/** How long a file that is stopped may go on with the entries that wait. The app has 5 s to close. Milliseconds. */
const FINISH_MS = 2000;
/** A server decides how fast a file grows, and a full disk ends local nodes. So a file that keeps growing leaves this much free. Bytes. */
const RESERVE = 2 ** 30;
/** How much is written between two checks of the free space. Bytes. */
const UNCHECKED = 2 ** 25;

/** Writes a log to a file, in slices; see `filePurposes`. After a failure the file ends with a whole line. */
export class LogFile implements Disposable {
  readonly #handle: NewFile['handle'];
  readonly #matches: Matcher | null;
  readonly #changed: () => void;
  readonly #ended: Promise<void>;
  readonly #cut = new AbortController();
  #backlog: Backlog | null;
  #info: FileInfo;
  /** Includes a line that is not whole yet, which `info` leaves out. Bytes. */
  #written = 0;
  #checkAt = UNCHECKED;

  /** Takes ownership of the file. Calls `changed` after each change of `info`. */
  constructor(watch: Followed, { path, handle, purpose, filter }: LogFileOptions, changed: () => void) {
    const { log } = watch;
    this.#handle = handle;
    this.#changed = changed;
    this.#matches = purpose === 'keep' ? null : matcherOf(filter, watch.decoder);
    this.#backlog = purpose === 'export' ? null : new Backlog(watch);
    this.#info = {
      purpose,
      path,
      state: 'writing',
      failure: null,
      events: 0,
      bytes: 0,
      droppedBefore: log.dropped,
    };
    const end = { export: log.visibleEnd, keep: log.end, tee: log.first }[purpose];
    this.#ended = this.#run(log.span(log.first, end));
  }

  get info(): FileInfo {
    return this.#info;
  }

  /** Cancels an export. Any other file first gets the entries that wait. */
  async dispose(): Promise<void> {
    this.#backlog?.dispose();
    const timer = setTimeout(() => this.#cut.abort(), this.#backlog ? FINISH_MS : 0);
    await this.#ended;
    clearTimeout(timer);
  }

  async #run(past: Iterable<Entry>): Promise<void> {
    try {
      await this.#write(past);
      for await (const entries of this.#backlog ?? []) await this.#write(entries);
      await this.#refuseDeleted();
      await this.#handle.close();
      // Not every system counts the links of a file.
      await access(this.#info.path);
      this.#set({ state: 'done' });
    } catch (error) {
      this.#backlog?.dispose();
      this.#backlog = null;
      // The first error is the one to report.
      await this.#dropPartialLine().catch(() => undefined);
      await this.#handle.close().catch(() => undefined);
      const failure = error === this.#cut.signal.reason ? null : failureOf(error, this.#info.path).value;
      this.#set({ state: 'incomplete', failure });
    }
  }

  async #write(entries: Iterable<Entry>): Promise<void> {
    const yielder = new EventLoopYielder();
    let [text, events] = ['', 0];
    const flush = async () => {
      await this.#append(text, events);
      [text, events] = ['', 0];
      await yielder.yieldNow();
    };
    for (const entry of entries) {
      if (yielder.isDue) await flush();
      if (this.#matches && !(await this.#matches(entry))) continue;
      for (const piece of jsonLine(entry)) {
        text += piece;
        if (yielder.isDue && !piece.endsWith('\n')) await flush();
      }
      if (!entry.marker) events++;
    }
    await this.#append(text, events);
  }

  /** `text` ends the lines of this many events, and may end in the middle of another. */
  async #append(text: string, events: number): Promise<void> {
    this.#cut.signal.throwIfAborted();
    if (text === '') return;
    const bytes = Buffer.from(text);
    if (this.#info.purpose !== 'export') await this.#keepReserve();
    // A write to a file that was truncated would first fill it up with NULs.
    await this.#refuseDeleted();
    await this.#handle.appendFile(bytes);
    await this.#refuseDeleted();
    const inLines = bytes.lastIndexOf('\n') + 1;
    if (inLines > 0) this.#set({ events: this.#info.events + events, bytes: this.#written + inLines });
    this.#written += bytes.length;
  }

  async #keepReserve(): Promise<void> {
    if (this.#written < this.#checkAt) return;
    this.#checkAt = this.#written + UNCHECKED;
    const { path } = this.#info;
    if ((await freeBytes(dirname(path))) < RESERVE) throw new Failure('DISK_NEARLY_FULL', { path });
  }

  /** A file that was deleted or replaced takes writes and loses them. One that was only moved still has a link. */
  async #refuseDeleted(): Promise<void> {
    const { path } = this.#info;
    const { nlink, ino, size } = await this.#handle.stat();
    if (size < this.#written) throw new Failure('FILE_DELETED', { path });
    if (nlink > 0) return;
    const there = await stat(path).catch(() => null);
    if (there?.ino !== ino) throw new Failure('FILE_DELETED', { path });
  }

  async #dropPartialLine(): Promise<void> {
    const { bytes } = this.#info;
    if ((await this.#handle.stat()).size > bytes) await this.#handle.truncate(bytes);
  }

  #set(change: Partial<FileInfo>): void {
    this.#info = { ...this.#info, ...change };
    this.#changed();
  }
}

function failureOf(error: unknown, path: string): Failure {
  const known = fileFailure(error, path, 'write');
  return isFailure(known)
    ? known
    : new Failure('FILE_UNUSABLE', { path, code: '', detail: errorText(error) });
}
