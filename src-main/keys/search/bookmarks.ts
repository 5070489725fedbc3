import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type ConnectionRef, connectionRef } from '@shared/contract/base/connection-ref';
import { type Bookmark, bookmark, type BookmarksState } from '@shared/contract/search';
import * as v from 'valibot';
import { Failure } from '../../base/failure';
import { FileFormat } from '../../base/files/file-format';
import { StoredFile } from '../../base/files/stored-file';
import { type Live, LiveValue } from '../../base/live';
import type { Log } from '../../base/log';

const entry = v.object({ connection: connectionRef, bookmark });
type Entry = v.InferOutput<typeof entry>;
const content = v.object({ entries: v.array(entry) });

/** `bookmarks.json`. To change it, see `FileFormat`. */
const format = FileFormat.first(content).next(content, ({ entries }) => ({
  entries: entries.map(withLiteralBrackets),
}));

/** In format 1, a glob has no sets. */
function withLiteralBrackets(old: Entry): Entry {
  const { bookmark: saved } = old;
  if (saved.kind !== 'search' || saved.query.mode !== 'glob') return old;
  const text = saved.query.text.replaceAll('[', '\\x5b');
  return { ...old, bookmark: { ...saved, query: { ...saved.query, text } } };
}

/** For each connection. A window follows every bookmarked key. */
export const MAX_BOOKMARKS = 50;

/** The bookmarks and saved searches of all connections, in the data folder. */
export class Bookmarks {
  readonly #file: StoredFile<{ entries: Entry[] }>;
  readonly #entries: LiveValue<Entry[]>;
  /** Their connections were missing from the start, perhaps only because a file could not be read. So they stay. */
  readonly #orphans: ReadonlySet<Entry>;

  constructor(dataFolder: string, isThere: (connection: ConnectionRef) => boolean, log: Log) {
    this.#file = new StoredFile({ path: join(dataFolder, 'bookmarks.json'), format, what: 'bookmarks', log });
    this.#entries = new LiveValue(this.#file.content?.entries ?? []);
    this.#orphans = new Set(this.#entries.value.filter(({ connection }) => !isThere(connection)));
  }

  /** The bookmarks of a connection, oldest first. */
  of(connection: ConnectionRef): Live<BookmarksState> {
    const [entries, problem] = [this.#entries, this.#file.problem?.value ?? null];
    return {
      get value() {
        return { bookmarks: bookmarksIn(entries.value, connection), problem };
      },
      onChange: (listener) => entries.onChange(listener),
    };
  }

  /** See `bookmarks.add` of the contract. */
  add(added: Entry): void {
    const others = this.#without(added);
    if (bookmarksIn(others, added.connection).length >= MAX_BOOKMARKS)
      throw new Failure('TOO_MANY_BOOKMARKS', { limit: MAX_BOOKMARKS });
    this.#write([...others, added]);
  }

  /** Removes the bookmark of that kind and name. Fails as `StoredFile` does. */
  remove(removed: Entry): void {
    this.#write(this.#without(removed));
  }

  /** Removes those of connections that were deleted. */
  retain(isThere: (connection: ConnectionRef) => boolean): void {
    const kept = this.#entries.value.filter((each) => isThere(each.connection) || this.#orphans.has(each));
    if (kept.length < this.#entries.value.length) this.#write(kept);
  }

  #without(one: Entry): Entry[] {
    const idOf = ({ connection, bookmark: { kind, name } }: Entry) => [connection, kind, name];
    return this.#entries.value.filter((each) => !isDeepStrictEqual(idOf(each), idOf(one)));
  }

  #write(entries: Entry[]): void {
    this.#file.write({ entries });
    this.#entries.value = entries;
  }
}

function bookmarksIn(entries: readonly Entry[], connection: ConnectionRef): Bookmark[] {
  return entries
    .filter((each) => isDeepStrictEqual(each.connection, connection))
    .map((each) => each.bookmark);
}
