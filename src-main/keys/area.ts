import type { TreeRow } from '@shared/contract/keys';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { SearchHit, SearchState } from '@shared/contract/search';
import { Failure } from '../base/failure';
import { LiveValue } from '../base/live';
import type { Log } from '../base/log';
import type { Recorder } from '../base/etcdctl/recorder';
import { maskedValue } from '../base/secrets/verdict';
import type { ChangeWriter } from '../changes/writer';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { closing, ListViews, serveLive } from '../rpc/streams';
import type { Sources } from '../sources/sources';
import type { Values } from '../values/values';
import { Contents, type ContentsNeeds } from './contents';
import type { SortedFolder } from './contents/sorted-folder';
import { Keys } from './keys';
import { Bookmarks } from './search/bookmarks';
import { completionsOf } from './search/complete';
import { fuzzyKeys } from './search/fuzzy';
import { lifeOf } from './search/key-life';
import { Searches, type SearchesOptions } from './search/searches';
import { countPicked } from './tree/picked-count';
import { Trees } from './trees';

type RouterNeeds = ContentsNeeds & { readonly values: Pick<Values, 'ahead' | 'startFirst'> };

export function keysRouter(os: Implementer['keys'], keys: Keys, needs: RouterNeeds) {
  const trees = new Trees();
  const contents = new Contents(keys, needs);
  const views = new ListViews<TreeRow>();
  return {
    status: os.status.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      return serveLive(lent.value.status, signal, lent);
    }),
    listedCount: os.listedCount.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      return serveLive(lent.value.keys.countOf(input.prefix), signal, lent);
    }),
    contents: contentsRouter(os.contents, contents),
    sorted: sortedRouter(os.sorted, contents, trees),
    reload: os.reload.handler(({ input }) => keys.reload(input.connection)),
    tree: {
      open: os.tree.open.handler(({ input, signal }) =>
        views.open(trees.open(input, keys.use(input.connection)), signal),
      ),
      rows: os.tree.rows.handler(({ input }) => views.rows(input)),
      folder: {
        open: os.tree.folder.open.handler(({ input, signal }) =>
          views.open(trees.get(input.tree).folder(input.path), signal),
        ),
        rows: os.tree.folder.rows.handler(({ input }) => views.rows(input)),
      },
      summary: os.tree.summary.handler(({ input, signal }) => serveLive(trees.summary(input.tree), signal)),
      pickedCount: os.tree.pickedCount.handler(({ input, signal }) =>
        serveLive(countPicked(trees.get(input.tree).keys, input), signal),
      ),
      toggle: os.tree.toggle.handler(({ input }) => trees.get(input.tree).toggle(input.path, input.expanded)),
      expandAll: os.tree.expandAll.handler(({ input }) => trees.get(input.tree).expandAll(input.path)),
      collapseAll: os.tree.collapseAll.handler(({ input }) => trees.get(input.tree).collapseAll(input.path)),
      reveal: os.tree.reveal.handler(async ({ input }) => {
        const row = await trees.get(input.tree).reveal(input.path);
        return row === null ? null : { row };
      }),
    },
    get: os.get.handler(async ({ input: { connection, unasked, decode, startFirst, ...wanted }, signal }) => {
      const read = await (unasked
        ? keys.refresh(connection, wanted, signal)
        : keys.get(connection, wanted, signal));
      if (!decode || !read.current) return read;
      return {
        ...read,
        ...(await needs.values[startFirst ? 'startFirst' : 'ahead'](connection, read.current, signal)),
      };
    }),
    getAtMember: os.getAtMember.handler(({ input: { connection, key }, signal }) =>
      keys.getAtMember(connection, key, signal),
    ),
    isAt: os.isAt.handler(({ input: { connection, key, ...asRead }, signal }) =>
      keys.isAt(connection, key, asRead, signal),
    ),
    changes: os.changes.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      const changes = lent.value.changesOf(input.key);
      return serveLive(changes, signal, {
        dispose: async () => {
          await changes.dispose();
          await lent.dispose();
        },
      });
    }),
    // A write that was sent is not cancelled with its window, because its outcome would then be unknown.
    put: os.put.handler(({ input: { connection, ...action }, signal }) =>
      keys.put(connection, action, signal),
    ),
    remove: os.remove.handler(({ input: { connection, ...action }, signal }) =>
      keys.remove(connection, action, signal),
    ),
    readSubtree: os.readSubtree.handler(async ({ input, signal }) => {
      const all = await keys.readSubtree(input.connection, input.prefix, signal);
      return (
        all?.map((kv) => (maskedValue(kv.key, kv.value) === null ? kv : { ...kv, hasSecrets: true })) ?? null
      );
    }),
    writeSubtree: os.writeSubtree.handler(({ input: { connection, ...edit }, signal }) =>
      keys.writeSubtree(connection, edit, signal),
    ),
    countPrefix: os.countPrefix.handler(({ input: { connection, ...folder }, signal }) =>
      keys.countPrefix(connection, folder, signal),
    ),
    fitsUndo: os.fitsUndo.handler(({ input: { connection, ...folder }, signal }) =>
      contents.fitsUndo(connection, folder, signal),
    ),
    removePrefix: os.removePrefix.handler(({ input: { connection, confirmed, ...folder }, signal }) =>
      keys.removePrefix(connection, folder, confirmed, signal),
    ),
    removePrefixInBatches: os.removePrefixInBatches.handler(({ input: { connection, ...removal } }) => ({
      job: keys.removePrefixInBatches(connection, removal),
    })),
  };
}

function contentsRouter(os: Implementer['keys']['contents'], contents: Contents) {
  return {
    valuePreviews: os.valuePreviews.handler(({ input, signal }) => contents.valuePreviews(input, signal)),
    store: os.store.handler(({ input, signal }) => contents.store(input.connection, signal)),
    samples: os.samples.handler(async () => (await import('./sample/field')).fieldKeys),
    peekLeased: os.peekLeased.handler(({ input, signal }) => contents.peekLeased(input, signal)),
    countLeased: os.countLeased.handler(({ input, signal }) => contents.countLeased(input, signal)),
  };
}

function sortedRouter(os: Implementer['keys']['sorted'], contents: Contents, trees: Trees) {
  const views = new ListViews<TreeRow, SortedFolder>();
  return {
    open: os.open.handler(({ input: { connection, tree, path, by }, signal }) =>
      views.open(contents.sorted(connection, trees.get(tree).children(path), by), signal),
    ),
    rows: os.rows.handler(({ input }) => views.rows(input)),
    sorting: os.sorting.handler(({ input, signal }) => serveLive(views.source(input.view).sorting, signal)),
  };
}

/** The services that the search needs. */
export type SearchNeeds = Omit<SearchesOptions, 'keys'> & {
  readonly dataFolder: string;
  readonly sources?: Pick<Sources, 'findHitsWith'>;
  readonly connections: { has(connection: ConnectionRef): boolean };
};

/** Opens the part of the keys' area that finds keys. */
export function openSearch(
  needs: SearchNeeds,
  os: Implementer['keys']['search'],
  keys: SearchesOptions['keys'],
) {
  const searches = new Searches({ ...needs, keys });
  needs.sources?.findHitsWith((id) => searches.find(id)?.list().rows(0, Infinity) ?? null);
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

interface Needs extends RouterNeeds {
  readonly changes: ChangeWriter;
  readonly commands: Recorder;
  readonly log: Log;
}

/** Registers the area of each connection's keys. */
export function keysArea(needs: Needs & SearchNeeds, os: Implementer['keys']) {
  const { connections, changes, commands, jobs, log } = needs;
  const keys = new Keys({ client: (ref) => connections.client(ref), changes, recorder: commands, jobs, log });
  const search = openSearch(needs, os.search, keys);
  return {
    router: { ...keysRouter(os, keys, needs), search: search.router },
    async retain(isThere) {
      await keys.retain(isThere);
      search.retain(isThere);
    },
    async dispose() {
      await search.dispose();
      await keys.dispose();
    },
  } satisfies Area<unknown>;
}
