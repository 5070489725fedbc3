import type { EtcdClient } from '../client/client';
import type { Upstream } from '../client/upstream';
import { status } from './maintenance';

/*
 * etcd limits a page only by its number of keys, and holds a page several times over while it answers. Small values say
 * nothing about the next ones. So a page may have many keys only if the database has no room for large values.
 */

/** Keys that any page may have. */
export const SAFE_KEYS = 16;
/** The largest value that etcd takes by default. Bytes. */
const MAX_VALUE = 1.5 * 2 ** 20;
/** A server with a larger database can afford a page of this share of it. */
const SHARE = 1 / 16;
/** What the database stores with each key, in bytes, and the factor for pages that are not full. */
export const [RECORD, PADDING] = [50, 1.3];
/** A few values of kilobytes do not show that all others are as large. Bytes. */
const MAX_TYPICAL = 1024;

interface Store {
  /** The database's size in use, with its history; null when the server does not tell it. */
  readonly bytes: number | null;
  /** How many keys it is known to have at least. */
  readonly keys: number;
}

type Page = readonly { readonly key: Uint8Array; readonly value: Uint8Array }[];

/** The size of the values that the server can afford to load for one page. Bytes. */
const roomIn = (database: number) => Math.max(SAFE_KEYS * MAX_VALUE, database * SHARE);

/** The most keys that the page after `last` may ask for with their values. */
export function maxValuesAfter(last: Page, { bytes, keys }: Store): number {
  if (bytes === null) return SAFE_KEYS;
  const sizes = new Uint32Array(last.map(({ key, value }) => key.length + value.length)).sort();
  const typical = Math.min(sizes[sizes.length >> 1] ?? 0, MAX_TYPICAL);
  const unexplained = bytes - keys * (typical + RECORD) * PADDING;
  return unexplained <= roomIn(bytes) ? Infinity : Math.floor(roomIn(bytes) / MAX_VALUE);
}

/**
 * The most keys that a page without values may ask for. Before 3.7, etcd loads the values all the same, but holds them only once.
 * So the average size is enough to go by, which keeps a listing at about 16 pages.
 */
export function maxNames({ bytes, keys }: Store): number {
  if (bytes === null || bytes <= roomIn(bytes)) return Infinity;
  return Math.floor(roomIn(bytes) / Math.min(bytes / keys, MAX_VALUE));
}

/** See `Store.bytes`. One Status call, which never fails. */
export function databaseBytes(client: EtcdClient, signal: AbortSignal | undefined): Promise<number | null> {
  const ask = (upstream: Upstream, attempt: AbortSignal) =>
    upstream.call((channel) => status(channel, { signal: attempt }));
  return client.readAtOne('Status', ask, signal).then(
    ({ dbSizeInUse, dbSize }) => Number(dbSizeInUse || dbSize),
    () => null,
  );
}

/**
 * Keeps the pages of one read within what the server can afford. The result takes the number of keys that the reader wants next,
 * its last page, and how many keys the cluster is known to have. It returns the number to ask for. Asks for the database's size
 * once, when more than `SAFE_KEYS` are first wanted.
 */
export function pageLimiter(client: EtcdClient, keysOnly: boolean, signal: AbortSignal | undefined) {
  let size: Promise<number | null> | undefined;
  return async (wanted: number, last: Page, keys: number): Promise<number> => {
    if (wanted <= SAFE_KEYS) return wanted;
    const store = { bytes: await (size ??= databaseBytes(client, signal)), keys };
    return Math.min(wanted, keysOnly ? maxNames(store) : maxValuesAfter(last, store));
  };
}
