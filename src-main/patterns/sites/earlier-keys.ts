import type { KeyRange } from '@shared/contract/keys';
import { nextKey } from '@shared/key-ranges';
import { readEach } from '../../etcd/calls/value-pages';
import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import type { EtcdClient } from '../../etcd/client/client';
import { type Keys, readKeys, refuseTooMuch } from '../../etcd/watch/mirror';

/**
 * The keys of a small range at `revision`. Reads their names, and only the values that `known` lacks, with one call for each run of
 * neighbours, and several calls at once. Fails as `readKeys`.
 */
export async function earlierKeys(
  client: EtcdClient,
  of: KeyRange,
  revision: bigint,
  known: Keys,
  signal: AbortSignal,
): Promise<Keys> {
  const { keys: names } = await readKeys(client, { ...of, revision, keysOnly: true }, { signal });
  const keys = new Map<string, KeyValue>();
  const runs: KeyRange[] = [];
  let run: KeyRange | null = null;
  for (const [name, { key, modRevision }] of names) {
    const kept = known.get(name);
    if (kept?.modRevision === modRevision) {
      keys.set(name, kept);
      run = null;
    } else if (run) run.rangeEnd = nextKey(key);
    else runs.push((run = { key, rangeEnd: nextKey(key) }));
  }
  await readEach(runs, async (each) => {
    const read = await readKeys(client, { ...each, revision }, { signal });
    for (const [name, kv] of read.keys) keys.set(name, kv);
    refuseTooMuch([...keys.values()]);
    return { result: null, bytes: read.bytes };
  });
  return keys;
}
