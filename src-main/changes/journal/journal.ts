import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type Change, UNDO_BUDGET } from '@shared/contract/changes';
import { Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { type Live, LiveValue } from '../../base/live';
import type { Log } from '../../base/log';
import type { JournalEntry } from './entry';
import { SavedChanges } from './saved-changes';

export interface Budget {
  readonly bytes: number;
  readonly changes: number;
}

/** The user's own changes, with what is needed to undo them or to go on with them. */
export class Journal implements Disposable {
  readonly saved: SavedChanges;
  readonly #state = new LiveValue<Change[]>([]);
  /** The oldest first. */
  readonly #entries = new Map<string, JournalEntry>();

  /** `folder` is made when it is first needed. */
  constructor(
    readonly folder: string,
    log: Log,
    readonly budget: Budget = UNDO_BUDGET,
  ) {
    this.saved = new SavedChanges(folder, log);
    for (const entry of this.saved.load()) this.#entries.set(entry.change.id, entry);
    this.#publish();
  }

  /** The newest first. */
  get state(): Live<Change[]> {
    return this.#state;
  }

  find(id: string): JournalEntry | null {
    return this.#entries.get(id) ?? null;
  }

  /** CHANGE_GONE, CHANGE_RUNNING. */
  ended(id: string): JournalEntry {
    const entry = this.find(id);
    if (!entry) throw new Failure('CHANGE_GONE', {});
    if (entry.change.state === 'running') throw new Failure('CHANGE_RUNNING', {});
    return entry;
  }

  /** Takes over the entry's rows. */
  add(entry: JournalEntry): void {
    this.#entries.set(entry.change.id, entry);
    this.#publish();
  }

  /** Drops the oldest changes that no longer fit into the budget. */
  update(entry: JournalEntry, change: Partial<Change>): void {
    entry.change = { ...entry.change, ...change };
    const { id, state, undo } = entry.change;
    if (state === 'done') this.saved.remove(id);
    if (state === 'done' && undo !== 'possible' && undo !== 'undone') release(entry);
    if (state !== 'running') this.#trim(entry);
    this.#publish();
  }

  remove(entry: JournalEntry): void {
    this.#drop(entry);
    this.#publish();
  }

  /** Forgets the changes of connections that are gone. */
  retain(isThere: (connection: ConnectionRef) => boolean): void {
    for (const entry of this.#entries.values())
      if (entry.change.state !== 'running' && !isThere(entry.change.connection)) this.remove(entry);
  }

  dispose(): void {
    for (const entry of this.#entries.values()) if (entry.change.state !== 'running') release(entry);
  }

  /** An unfinished change stays, so that it can go on, and loses only its previous values. */
  #trim(newest: JournalEntry): void {
    const ended = [...this.#entries.values()].filter(({ change }) => change.state !== 'running');
    const bytesOf = ({ change, rows }: JournalEntry) => (change.undo === 'tooLarge' ? 0 : (rows?.bytes ?? 0));
    let bytes = ended.reduce((sum, entry) => sum + bytesOf(entry), 0);
    for (const entry of ended) {
      const isTooMany = this.#entries.size > this.budget.changes;
      if (entry === newest || !(isTooMany || (bytes > this.budget.bytes && bytesOf(entry) > 0))) continue;
      bytes -= bytesOf(entry);
      if (!this.saved.has(entry.change.id)) this.#drop(entry);
      else if (entry.rows) {
        release(entry);
        entry.change = { ...entry.change, undo: 'tooLarge' };
      }
    }
  }

  #drop(entry: JournalEntry): void {
    this.#entries.delete(entry.change.id);
    this.saved.remove(entry.change.id);
    release(entry);
  }

  #publish(): void {
    this.#state.value = [...this.#entries.values()].map(({ change }) => change).reverse();
  }
}

function release(entry: JournalEntry): void {
  entry.rows?.release();
  entry.rows = null;
}
