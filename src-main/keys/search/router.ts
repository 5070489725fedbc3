import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { SearchHit, SearchState } from '@shared/contract/search';
import { Failure } from '../../base/failure';
import { LiveValue } from '../../base/live';
import type { Area } from '../../rpc/area';
import type { Implementer } from '../../rpc/implementer';
import { closing, ListViews, serveLive } from '../../rpc/streams';
import { Bookmarks } from './bookmarks';
import { completionsOf } from './complete';
import { fuzzyKeys } from './fuzzy';
import { lifeOf } from './key-life';
import { Searches, type SearchesOptions } from './searches';

/** What the search takes from the ground. */
export type SearchNeeds = Omit<SearchesOptions, 'keys'> & {
  readonly dataFolder: string;
  readonly connections: { has(connection: ConnectionRef): boolean };
};

/** Opens the part of the keys' area that finds keys. */
export function openSearch(
  needs: SearchNeeds,
  os: Implementer['keys']['search'],
  keys: SearchesOptions['keys'],
) {
  const searches = new Searches({ ...needs, keys });
  const bookmarks = new Bookmarks(needs.dataFolder, (each) => needs.connections.has(each), needs.log);
  const views = new ListViews<SearchHit>();
  const router = {
    complete: os.complete.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      return serveLive(completionsOf(lent.value.keys, input.typed), signal, lent);
    }),
    fuzzy: os.fuzzy.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      return fuzzyKeys(lent.value.keys.index, input.typed, signal).finally(() => lent.dispose());
    }),
    start: os.start.handler(({ input }) => ({
      search: searches.start(input.connection, input.query, input.replaces),
    })),
    state: os.state.handler(({ input, signal }) =>
      serveLive<SearchState | null>(searches.find(input.search)?.state ?? new LiveValue(null), signal),
    ),
    hits: {
      open: os.hits.open.handler(({ input, signal }) => {
        const search = searches.find(input.search);
        if (!search) throw new Failure('NOT_FOUND', { what: 'list', name: input.search });
        return views.open(search.list(), signal);
      }),
      rows: os.hits.rows.handler(({ input }) => views.rows(input)),
    },
    stop: os.stop.handler(({ input }) => searches.stop(input.search)),
    bookmarks: {
      watch: os.bookmarks.watch.handler(({ input, signal }) =>
        serveLive(bookmarks.of(input.connection), signal),
      ),
      life: os.bookmarks.life.handler(({ input: { connection, key }, signal }) => {
        const lent = keys.use(connection);
        const life = lifeOf(() => needs.connections.client(connection), lent.value, key, signal);
        return closing(life, () => void lent.dispose(), signal);
      }),
      add: os.bookmarks.add.handler(({ input }) => bookmarks.add(input)),
      remove: os.bookmarks.remove.handler(({ input }) => bookmarks.remove(input)),
    },
  };
  return {
    router,
    retain(isThere) {
      searches.retain(isThere);
      bookmarks.retain(isThere);
    },
    dispose: () => searches.dispose(),
  } satisfies Area<unknown>;
}
