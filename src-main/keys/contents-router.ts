import { toText } from '@shared/bytes';
import type { KeyPlace } from '@shared/contract/contents';
import type { TreeRow } from '@shared/contract/keys';
import type { Connections } from '../connections/connections';
import { within } from '../etcd/ranges';
import type { Jobs } from '../jobs/jobs';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import { type Decoding, eachCell } from './contents/cells';
import { duplicate } from './contents/duplicate';
import { glance } from './contents/glance';
import { SortedFolder } from './contents/sorted-folder';
import { storeKind } from './contents/store-kind';
import { countPrefix } from './edits';
import { rangesOf, some } from './folder';
import type { Keys } from './keys';
import { scan } from './source/scan';
import type { Trees } from './trees';

export interface ContentsNeeds {
  readonly connections: Pick<Connections, 'client' | 'access'>;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly values: Decoding['values'];
}

const never = new AbortController().signal;

/** Serves what reads the values of many keys. */
export function contentsRouter(os: Implementer['keys']['contents'], keys: Keys, needs: ContentsNeeds) {
  const { connections, jobs, values } = needs;

  async function* pagesOf({ connection, path }: KeyPlace, signal: AbortSignal) {
    const lent = keys.use(connection);
    try {
      const { index } = lent.value.keys;
      yield* scan(connections.client(connection), rangesOf({ prefix: path }), { signal, index });
    } finally {
      await lent.dispose();
    }
  }

  function startDuplicate(from: KeyPlace, to: KeyPlace) {
    const [source, target] = [connections.client(from.connection), connections.client(to.connection)];
    return jobs.run({
      kind: 'duplicateFolder',
      about: { prefix: toText(some(from.path)), target: toText(some(to.path)) },
      connection: to.connection,
      work: async ({ signal, step, progress }) => {
        step('copying', {});
        progress({ done: 0, total: null, unit: 'keys' });
        const { count } = await countPrefix(source, { prefix: from.path }, { signal });
        const { copied, skipped } = await duplicate(pagesOf(from, signal), target, {
          from: from.path,
          to: to.path,
          signal,
          progress: (done) => progress({ done, total: Math.max(done, count), unit: 'keys' }),
        });
        return { copied, count: skipped };
      },
    });
  }

  return {
    glance: os.glance.handler(({ input: { connection, keys: wanted, fields }, signal = never }) =>
      glance(connections.client(connection), wanted, fields, { values, connection, signal }),
    ),
    store: os.store.handler(({ input: { connection }, signal = never }) =>
      storeKind(connections.client(connection), () => connections.access(connection), signal),
    ),
    samples: os.samples.handler(async () => (await import('./sample/field')).fieldKeys),
    countLeased: os.countLeased.handler(async ({ input, signal = never }) => {
      let count = 0;
      for await (const { kvs } of pagesOf(input, signal))
        count += kvs.filter(({ lease }) => lease !== 0n).length;
      return count;
    }),
    duplicate: os.duplicate.handler(({ input }) => ({ job: startDuplicate(input.from, input.to).id })),
  };
}

/** Serves the folders of open trees in the order of a column. */
export function sortedRouter(
  os: Implementer['keys']['sorted'],
  keys: Keys,
  trees: Trees,
  { connections, values }: ContentsNeeds,
) {
  const views = new ListViews<TreeRow, SortedFolder>();
  return {
    open: os.open.handler(({ input: { connection, tree, path, by }, signal: closed }) => {
      const children = trees.get(tree).children(path);
      const { value: keyspace, ...lent } = keys.use(connection);
      const folder = new SortedFolder(children, {
        async read(ranges, take, signal) {
          const { scope } = keyspace.status.value;
          const readable =
            scope.kind === 'all' ? ranges : ranges.flatMap((each) => within(each, scope.ranges));
          const pages = scan(connections.client(connection), readable, {
            signal,
            index: keyspace.keys.index,
          });
          for await (const { kvs } of pages) await eachCell(kvs, by, { values, connection, signal }, take);
        },
        onChange: (listener) => keyspace.onKeyChange(listener),
        ...lent,
      });
      return views.open(folder, closed);
    }),
    rows: os.rows.handler(({ input }) => views.rows(input)),
    sorting: os.sorting.handler(({ input, signal }) => serveLive(views.source(input.view).sorting, signal)),
  };
}
