import { prefixEnd } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type PreviewsRequest, type KeyPlace, MAX_PEEKED, type SortColumn } from '@shared/contract/contents';
import { type Counted, type KeyFolder, MAX_UNDONE_FOLDER } from '@shared/contract/keys';
import { readAhead } from '../base/scheduling/read-ahead';
import type { Connections } from '../connections/connections';
import { scan } from '../etcd/calls/scan';
import { readSmallRange } from '../etcd/calls/small-range';
import type { KeyValue } from '../etcd/gen/mvcc_pb';
import { within } from '../etcd/ranges';
import { type Decoding, eachCell } from './contents/cells';
import { valuePreviews } from './contents/value-previews';
import { SortedFolder } from './contents/sorted-folder';
import { storeKind } from './contents/store-kind';
import { countPrefix } from './edits';
import { rangesOf, some } from './folder';
import type { Keys } from './keys';
import type { FolderChildren } from './tree/folder-children';

export interface ContentsNeeds {
  readonly connections: Pick<Connections, 'client'>;
  readonly values: Decoding['values'];
}

const leasedIn = (kvs: readonly KeyValue[]) => kvs.filter(({ lease }) => lease !== 0n).length;
const never = new AbortController().signal;

/** The operations that read the values of many keys, for all connections. For costs and errors see the contract. */
export class Contents {
  readonly #keys: Keys;
  readonly #needs: ContentsNeeds;

  constructor(keys: Keys, needs: ContentsNeeds) {
    this.#keys = keys;
    this.#needs = needs;
  }

  /** What a list shows of some keys. */
  valuePreviews(asked: PreviewsRequest, signal = never) {
    const { connection } = asked;
    const { connections, values } = this.#needs;
    return valuePreviews(connections.client(connection), asked, { values, connection, signal });
  }

  /** What kind of store a connection leads to. */
  store(connection: ConnectionRef, signal = never) {
    const { connections } = this.#needs;
    return storeKind(connections.client(connection), signal);
  }

  /** How many keys of a folder have a lease. */
  async countLeased(folder: KeyPlace, signal = never): Promise<number> {
    const client = this.#needs.connections.client(folder.connection);
    const counted = await countPrefix(client, { prefix: folder.path }, { signal });
    let count = 0;
    for await (const { kvs } of this.#pagesOf(folder, counted, signal)) count += leasedIn(kvs);
    return count;
  }

  /** As `countLeased`, but null as soon as the folder is beyond `MAX_PEEKED`. */
  async peekLeased({ connection, path }: KeyPlace, signal = never): Promise<number | null> {
    const read = await readSmallRange(
      this.#needs.connections.client(connection),
      { key: some(path), rangeEnd: prefixEnd(path) },
      { ...MAX_PEEKED, pages: { first: 16, max: 64 } },
      { signal },
    );
    return read && leasedIn(read.kvs);
  }

  /** Whether a folder is small enough for its deletion to be undone. */
  async fitsUndo(connection: ConnectionRef, folder: KeyFolder, signal = never): Promise<boolean> {
    const counted = await countPrefix(this.#needs.connections.client(connection), folder, { signal });
    if (counted.count > MAX_UNDONE_FOLDER.keys) return false;
    let bytes = 0;
    for await (const { kvs } of this.#pagesOf(
      { connection, path: folder.prefix },
      counted,
      signal,
      folder.within,
    )) {
      bytes = kvs.reduce((sum, { key, value }) => sum + key.length + value.length, bytes);
      if (bytes > MAX_UNDONE_FOLDER.bytes) return false;
    }
    return true;
  }

  /** The children of a folder in the order of a column, until the result is disposed of. */
  sorted(connection: ConnectionRef, children: FolderChildren, by: SortColumn): SortedFolder {
    const { connections, values } = this.#needs;
    const { value: keyspace, ...lent } = this.#keys.use(connection);
    return new SortedFolder(children, {
      async read(ranges, { take, onPage }, signal) {
        const { scope } = keyspace.status.value;
        const readable = scope.kind === 'all' ? ranges : ranges.flatMap((each) => within(each, scope.ranges));
        const options = { index: keyspace.keys.index, keysOnly: by === 'revision' };
        const pages = readAhead(signal, (signal) =>
          scan(connections.client(connection), readable, { ...options, signal }),
        );
        for await (const { kvs } of pages) {
          await eachCell(kvs, by, { values, connection, signal }, take);
          onPage();
        }
      },
      onChange: (listener) => keyspace.onKeyChange(listener),
      ...lent,
    });
  }

  async *#pagesOf(
    { connection, path }: KeyPlace,
    { count, revision }: Counted,
    signal: AbortSignal,
    parts?: KeyFolder['within'],
  ) {
    const lent = this.#keys.use(connection);
    try {
      const { index } = lent.value.keys;
      yield* scan(this.#needs.connections.client(connection), rangesOf({ prefix: path, within: parts }), {
        signal,
        index,
        count,
        revision: BigInt(revision),
      });
    } finally {
      await lent.dispose();
    }
  }
}
