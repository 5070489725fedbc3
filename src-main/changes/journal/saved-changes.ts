import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { connectionRef } from '@shared/contract/base/connection-ref';
import { count, decimal } from '@shared/contract/base/numbers';
import { changeKind } from '@shared/contract/changes';
import * as v from 'valibot';
import { errorText } from '../../base/failure';
import { writeAtomically } from '../../base/files/atomic-file';
import { FileFormat } from '../../base/files/file-format';
import type { Log } from '../../base/log';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { Rows } from '../rows/rows';
import { RowSpool } from '../rows/spool';
import type { JournalEntry } from './entry';

/** `change.json`. Its version also stands for the form of `rows`. To change either, see `FileFormat`. */
const format = FileFormat.first(
  v.object({
    kind: changeKind,
    connection: connectionRef,
    subject: v.string(),
    at: v.string(),
    written: count,
    total: count,
    /** Whether no more than `written` can have been written. */
    isExact: v.boolean(),
    job: v.nullable(v.string()),
    clusterId: decimal,
    revision: decimal,
    origin: v.nullable(
      v.object({ connection: connectionRef, from: v.string(), to: v.string(), isPartial: v.boolean() }),
    ),
  }),
);

/**
 * Keeps what a job is about to write, so that it can go on after the app was closed or killed. Each change has a folder with
 * its rows and a description. The rows have no previous values.
 */
export class SavedChanges {
  readonly #ids = new Set<string>();

  constructor(
    private readonly folder: string,
    private readonly log: Log,
  ) {}

  /** The changes that earlier runs left, the oldest first. Deletes what is incomplete, and leaves what a newer app wrote. */
  load(): JournalEntry[] {
    const names = existsSync(this.folder) ? readdirSync(this.folder) : [];
    return names.flatMap((id) => this.#load(id) ?? []).sort((a, b) => a.change.at.localeCompare(b.change.at));
  }

  has(id: string): boolean {
    return this.#ids.has(id);
  }

  /** Call this before the first write. Fails as `fileFailure`. */
  async save(entry: JournalEntry, rows: Rows, signal: AbortSignal): Promise<void> {
    const { id } = entry.change;
    const spool = RowSpool.create(join(this.folder, id, 'rows'));
    this.#ids.add(id);
    try {
      await rows.saveTo(spool, signal);
      await spool.sync();
    } finally {
      spool.close();
    }
    this.note(entry);
  }

  /** Saves how far a saved change has come. Never fails: going on does not depend on it. */
  note({ change, cluster: { clusterId = 0n, revision = 0n }, origin }: JournalEntry): void {
    const { id, kind, connection, subject, at, written, total, job, state } = change;
    if (!this.has(id)) return;
    const text = format.text({
      ...{ kind, connection, subject, at, written, total, job, origin },
      isExact: state === 'incomplete',
      clusterId: String(clusterId),
      revision: String(revision),
    });
    this.#tried(() => writeAtomically(join(this.folder, id, 'change.json'), text));
  }

  /** The caller releases them. Fails as `fileFailure`. */
  async rowsOf(id: string, signal: AbortSignal): Promise<Rows> {
    const spool = RowSpool.open(join(this.folder, id, 'rows'));
    const [rows, yielder] = [new Rows(this.folder), new EventLoopYielder()];
    try {
      for (let offset = 0; offset < spool.size;) {
        const { row, next } = spool.read(offset);
        rows.add(row, 'changed', true);
        offset = next;
        if (yielder.isDue) await yielder.yieldNow(signal);
      }
      return rows;
    } catch (error) {
      rows.release();
      throw error;
    } finally {
      spool.close();
    }
  }

  remove(id: string): void {
    if (this.#ids.delete(id)) this.#delete(id);
  }

  #load(id: string): JournalEntry | null {
    const read = this.#tried(() => format.parse(readFileSync(join(this.folder, id, 'change.json'), 'utf8')));
    if (read?.kind !== 'read') {
      if (read?.kind !== 'newer') this.#delete(id);
      return null;
    }
    const { isExact, clusterId, revision, origin, ...change } = read.content;
    this.#ids.add(id);
    return {
      change: { ...change, id, state: isExact ? 'incomplete' : 'cutShort', undo: 'earlierRun', undoes: null },
      rows: null,
      unsure: new Set(),
      cluster: { clusterId: BigInt(clusterId), revision: BigInt(revision) },
      origin,
      isRangeBusy: false,
    };
  }

  #delete(id: string): void {
    this.#tried(() => rmSync(join(this.folder, id), { recursive: true, force: true }));
  }

  #tried<T>(operation: () => T): T | null {
    try {
      return operation();
    } catch (error) {
      this.log.warn('the files of an unfinished change could not be used', { reason: errorText(error) });
      return null;
    }
  }
}
