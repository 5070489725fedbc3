import { join } from 'node:path';
import { fromText, toText } from '@shared/bytes';
import { type ConnectionRef, connectionRef } from '@shared/contract/base/connection-ref';
import type { FailureValue } from '@shared/contract/base/failures';
import { watchOptions, type WatchRange } from '@shared/contract/watch';
import { alertRule, MAX_ALERTS } from '@shared/contract/watch-rules';
import * as v from 'valibot';
import { isFailure } from '../base/failure';
import { FileFormat } from '../base/files/file-format';
import { StoredFile } from '../base/files/stored-file';
import type { Log } from '../base/log';
import { bytesOf } from '../base/search/glob';

const escaped = v.pipe(
  v.string(),
  v.check((text) => fromText(text).ok),
);

const entry = v.object({
  id: v.string(),
  connection: connectionRef,
  range: v.variant('kind', [
    v.object({ kind: v.literal('all') }),
    v.object({ kind: v.picklist(['prefix', 'key']), key: escaped }),
    v.object({ kind: v.literal('range'), key: escaped, rangeEnd: escaped }),
  ]),
  options: watchOptions,
  alerts: v.pipe(v.array(v.object({ id: v.string(), rule: alertRule })), v.maxLength(MAX_ALERTS)),
});
type Entry = v.InferOutput<typeof entry>;

/** `watches.json`. To change it, see `FileFormat`. */
const format = FileFormat.first(v.object({ watches: v.array(entry) }));

/** What the user has set up for a watch. */
export type SavedWatch = Omit<Entry, 'range'> & { readonly range: WatchRange };

/** The watches and alerts of all connections, in the data folder. Their events are never stored. */
export class SavedWatches {
  readonly #file: StoredFile<{ watches: Entry[] }>;
  readonly #entries: Map<string, Entry>;
  #writeFailure: FailureValue | null = null;

  constructor(dataFolder: string, log: Log) {
    this.#file = new StoredFile({ path: join(dataFolder, 'watches.json'), format, what: 'watches', log });
    this.#entries = new Map(this.#file.content?.watches.map((each) => [each.id, each]));
  }

  /** Why the last change was not saved, or the file was not read. A watch works without the file, so nothing is thrown. */
  get problem(): FailureValue | undefined {
    return this.#writeFailure ?? this.#file.problem?.value;
  }

  /** Oldest first. Those of other connections stay in the file: a connection may be missing only because its record was not read. */
  of(isThere: (connection: ConnectionRef) => boolean): SavedWatch[] {
    return [...this.#entries.values()]
      .filter(({ connection }) => isThere(connection))
      .map((each) => ({ ...each, range: rangeOf(each.range) }));
  }

  /** Adds a watch, or replaces the one with its ID. */
  put(watch: SavedWatch): void {
    this.#entries.set(watch.id, { ...watch, range: escapedRange(watch.range) });
    this.#write();
  }

  remove(id: string): void {
    if (this.#entries.delete(id)) this.#write();
  }

  #write(): void {
    try {
      this.#file.write({ watches: [...this.#entries.values()] });
      this.#writeFailure = null;
    } catch (error) {
      if (!isFailure(error)) throw error;
      this.#writeFailure = error.value;
    }
  }
}

function escapedRange(range: WatchRange): Entry['range'] {
  if (range.kind === 'all') return range;
  const key = toText(range.key);
  return range.kind === 'range'
    ? { kind: 'range', key, rangeEnd: toText(range.rangeEnd) }
    : { kind: range.kind, key };
}

function rangeOf(range: Entry['range']): WatchRange {
  if (range.kind === 'all') return range;
  const key = bytesOf(range.key);
  return range.kind === 'range'
    ? { kind: 'range', key, rangeEnd: bytesOf(range.rangeEnd) }
    : { kind: range.kind, key };
}
