import type { TreeRow } from '@shared/contract/keys';
import type { Log } from '../base/log';
import type { Recorder } from '../base/recorder';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import type { Values } from '../values/values';
import { Contents, type ContentsNeeds } from './contents';
import type { SortedFolder } from './contents/sorted-folder';
import { Keys } from './keys';
import { openSearch, type SearchNeeds } from './search/router';
import { Trees } from './trees';

type RouterNeeds = ContentsNeeds & { readonly values: Pick<Values, 'ahead'> };

export function keysRouter(os: Implementer['keys'], keys: Keys, needs: RouterNeeds) {
  const trees = new Trees();
  const contents = new Contents(keys, needs);
  const views = new ListViews<TreeRow>();
  return {
    status: os.status.handler(({ input, signal }) => {
      const lent = keys.use(input.connection);
      return serveLive(lent.value.status, signal, lent);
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
      toggle: os.tree.toggle.handler(({ input }) => trees.get(input.tree).toggle(input.path, input.expanded)),
      expandAll: os.tree.expandAll.handler(({ input }) => trees.get(input.tree).expandAll(input.path)),
      collapseAll: os.tree.collapseAll.handler(({ input }) => trees.get(input.tree).collapseAll(input.path)),
      reveal: os.tree.reveal.handler(async ({ input }) => {
        const row = await trees.get(input.tree).reveal(input.path);
        return row === null ? null : { row };
      }),
    },
    get: os.get.handler(async ({ input: { connection, unasked, decode, ...wanted }, signal }) => {
      const read = await (unasked
        ? keys.refresh(connection, wanted, signal)
        : keys.get(connection, wanted, signal));
      const decoded = decode && read.current && (await needs.values.ahead(connection, read.current, signal));
      return decoded ? { ...read, decoded } : read;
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
    remove: os.remove.handler(({ input: { connection, key, guard }, signal }) =>
      keys.remove(connection, key, guard, signal),
    ),
    readSubtree: os.readSubtree.handler(({ input, signal }) =>
      keys.readSubtree(input.connection, input.prefix, signal),
    ),
    writeSubtree: os.writeSubtree.handler(({ input: { connection, ...edit }, signal }) =>
      keys.writeSubtree(connection, edit, signal),
    ),
    countPrefix: os.countPrefix.handler(({ input: { connection, ...folder }, signal }) =>
      keys.countPrefix(connection, folder, signal),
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
    glance: os.glance.handler(({ input, signal }) =>
      contents.glance(input.connection, input.keys, input.fields, signal),
    ),
    store: os.store.handler(({ input, signal }) => contents.store(input.connection, signal)),
    samples: os.samples.handler(async () => (await import('./sample/field')).fieldKeys),
    countLeased: os.countLeased.handler(({ input, signal }) => contents.countLeased(input, signal)),
    duplicate: os.duplicate.handler(({ input }) => ({ job: contents.duplicate(input.from, input.to) })),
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

interface Needs extends RouterNeeds {
  readonly commands: Recorder;
  readonly log: Log;
}

/** Registers the area of each connection's keys. */
export function keysArea(needs: Needs & SearchNeeds, os: Implementer['keys']) {
  const { connections, commands, jobs, log } = needs;
  const keys = new Keys({ client: (ref) => connections.client(ref), recorder: commands, jobs, log });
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
