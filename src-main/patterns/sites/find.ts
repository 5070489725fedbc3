import { setMaxListeners } from 'node:events';
import { toText } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { type FoundSite, MAX_PREFIX_LENGTH } from '@shared/contract/patterns';
import { isFailure } from '../../base/failure';
import { eachInSlices } from '../../base/scheduling/slices';
import { grantsOf, isRefusal } from '../../etcd/calls/grants';
import { keysIn } from '../../base/bytes/key-run';
import { keyPages } from '../../etcd/calls/key-pages';
import { ALL_KEYS, range } from '../../etcd/calls/kv';
import { isOverLimit, readEach } from '../../etcd/calls/value-pages';
import { VALUE_LIMIT } from '../../etcd/limits';
import type { EtcdClient } from '../../etcd/client/client';
import { linkedAbort } from '../../etcd/signals';
import { type Convention, conventions } from './conventions';

const MAX_KEYS = 1_000_000;
const MAX_RANGES = 100;
/** Ranges that are read at once: each takes several round trips. */
const AT_ONCE = 8;
/** Prefixes that are checked for each convention. */
const MAX_PREFIXES = 100;
/** Escaping makes a byte four characters at most. */
const MAX_KEY_LENGTH = MAX_PREFIX_LENGTH / 4;

/** A key that has a convention's shape. Its texts have one character for each byte. */
interface Sample {
  readonly convention: Convention;
  readonly prefix: string;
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
  const all = samples.flatMap(({ byPrefix }) => [...byPrefix.values()]);
  const sites = await readEach(all, (sample) => check(client, sample, signal));
  return { sites: sites.filter((site) => site !== null), isWhole };
}

/** Reads a key, and tells the site that it belongs to; null when it only looks like a key of one. */
async function check(
  client: EtcdClient,
  { convention, prefix, key, revision }: Sample,
  signal: AbortSignal,
): Promise<{ result: FoundSite | null; bytes: number }> {
  const { name, patternOf, keysOnly = false } = convention;
  const readAt = (at: bigint) =>
    range(
      client,
      { key: Buffer.from(key, 'latin1'), revision: at, keysOnly },
      { signal, ...VALUE_LIMIT },
    ).catch((error: unknown) => {
      if (isOverLimit(error)) return { kvs: [] };
      throw error;
    });
  // At the listing's revision if etcd still has it, because the key of a lock may be gone a moment later.
  const { kvs } = await readAt(revision).catch((error: unknown) => {
    if (isFailure(error) && error.code === 'REVISION_COMPACTED') return readAt(0n);
    throw error;
  });
  const pattern = kvs[0] && patternOf(kvs[0], key);
  return {
    result: pattern ? { pattern, prefix: toText(Buffer.from(prefix, 'latin1')), convention: name } : null,
    bytes: kvs[0]?.value.length ?? 0,
  };
}

async function scan(client: EtcdClient, ranges: readonly KeyRange[], signal: AbortSignal) {
  const samples = conventions.map((convention) => ({ convention, byPrefix: new Map<string, Sample>() }));
  let [seen, isWhole] = [0, ranges.length <= MAX_RANGES];
  const take = (bytes: Uint8Array, revision: bigint) => {
    seen++;
    if (bytes.length > MAX_KEY_LENGTH) return;
    const key = Buffer.from(bytes).toString('latin1');
    for (const { convention, byPrefix } of samples) {
      const prefix = convention.shape.exec(key)?.[1];
      if (prefix === undefined) continue;
      if (byPrefix.size < MAX_PREFIXES || byPrefix.has(prefix))
        byPrefix.set(prefix, { convention, prefix, key, revision });
      else isWhole = false;
      return;
    }
  };
  const rest = ranges.slice(0, MAX_RANGES).values();
  const reading = linkedAbort(signal);
  setMaxListeners(0, reading.signal);
  async function readRest(): Promise<void> {
    for (const each of rest) {
      for await (const page of keyPages(client, each, null, reading.signal)) {
        await eachInSlices(reading.signal, keysIn(page.runs()), (key) => take(key, page.revision));
        if (seen > MAX_KEYS) return;
      }
    }
  }
  try {
    await Promise.all(Array.from({ length: AT_ONCE }, readRest));
  } finally {
    reading.abort();
    await reading.dispose();
  }
  return { samples, isWhole: isWhole && seen <= MAX_KEYS };
}
