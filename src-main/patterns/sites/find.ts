import { toText } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { type FoundSite, LONGEST_PREFIX } from '@shared/contract/patterns';
import { eachInSlices } from '../../base/pace/slices';
import { grantsOf, isRefusal } from '../../etcd/calls/grants';
import { keysIn } from '../../base/memory/key-run';
import { keyPages } from '../../etcd/calls/key-pages';
import { ALL_KEYS, range } from '../../etcd/calls/kv';
import type { EtcdClient } from '../../etcd/links/client';
import { type Convention, conventions } from './conventions';

const MOST_KEYS = 1_000_000;
const MOST_RANGES = 100;
/** Prefixes that are checked for each convention, and so many at once. */
const [MOST_PREFIXES, AT_ONCE] = [100, 10];
/** Escaping makes a byte four characters at most. */
const LONGEST_KEY = LONGEST_PREFIX / 4;

/** A key that has a convention's shape. `key` has one character for each byte. */
interface Sample {
  readonly key: string;
  readonly revision: bigint;
}

/** See `patterns.find` in the contract. */
export async function findSites(client: EtcdClient, signal: AbortSignal) {
  const { samples, isWhole } = await scan(client, [{ key: ALL_KEYS, rangeEnd: ALL_KEYS }], signal).catch(
    async (error: unknown) => {
      if (!isRefusal(error) || client.user === null) throw error;
      const { read } = await grantsOf(client, client.user, signal);
      return { ...(await scan(client, read, signal)), isWhole: false };
    },
  );
  const check = async (
    { name, patternOf, keysOnly = false }: Convention,
    prefix: string,
    { key, revision }: Sample,
  ): Promise<FoundSite[]> => {
    // At the listing's revision, because the key of a lock may be gone a moment later.
    const { kvs } = await range(client, { key: Buffer.from(key, 'latin1'), revision, keysOnly }, { signal });
    const pattern = kvs[0] && patternOf(kvs[0], key);
    return pattern ? [{ pattern, prefix: toText(Buffer.from(prefix, 'latin1')), convention: name }] : [];
  };
  const left = samples.flatMap(({ convention, byPrefix }) =>
    [...byPrefix].map((each) => () => check(convention, ...each)),
  );
  const sites: FoundSite[] = [];
  while (left.length > 0)
    sites.push(...(await Promise.all(left.splice(0, AT_ONCE).map((run) => run()))).flat());
  return { sites, isWhole };
}

async function scan(client: EtcdClient, ranges: readonly KeyRange[], signal: AbortSignal) {
  const samples = conventions.map((convention) => ({ convention, byPrefix: new Map<string, Sample>() }));
  let [seen, isWhole] = [0, ranges.length <= MOST_RANGES];
  const take = (bytes: Uint8Array, revision: bigint) => {
    seen++;
    if (bytes.length > LONGEST_KEY) return;
    const key = Buffer.from(bytes).toString('latin1');
    for (const { convention, byPrefix } of samples) {
      const prefix = convention.shape.exec(key)?.[1];
      if (prefix === undefined) continue;
      if (byPrefix.size < MOST_PREFIXES || byPrefix.has(prefix)) byPrefix.set(prefix, { key, revision });
      else isWhole = false;
      return;
    }
  };
  for (const each of ranges.slice(0, MOST_RANGES)) {
    for await (const page of keyPages(client, each, null, signal)) {
      await eachInSlices(signal, keysIn(page.runs()), (key) => take(key, page.revision));
      if (seen > MOST_KEYS) return { samples, isWhole: false };
    }
  }
  return { samples, isWhole };
}
