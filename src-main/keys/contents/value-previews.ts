import type { PreviewResult, PreviewedKey, PreviewsRequest } from '@shared/contract/contents';
import { range } from '../../etcd/calls/kv';
import { isOverLimit, readEach } from '../../etcd/calls/value-pages';
import { VALUE_DEADLINE, VALUE_LIMIT } from '../../etcd/limits';
import type { EtcdClient } from '../../etcd/client/client';
import { linkedAbort } from '../../etcd/signals';
import { type Decoding, keyPreviewOf } from './cells';

/** After this long, the rows that were read are returned, so that they can be shown. Milliseconds. */
const TURN_MS = 1000;

interface Read {
  readonly result: PreviewResult;
  readonly bytes: number;
}
const LEFT_OUT: Read = { result: 'slow', bytes: Infinity };

/**
 * The preview and fields of each key, with its size, revision and lease; null for a key that does not exist. Does not
 * fetch a value that is unchanged since the caller's known revision. Reads each key by a call of its own, because a
 * transaction would count as a write. A value above `VALUE_LIMIT` is left out if there is a time limit; otherwise such
 * values are read one at a time.
 */
export function valuePreviews(
  client: EtcdClient,
  { keys, fields, withinMs }: PreviewsRequest,
  decoding: Decoding,
): Promise<PreviewResult[]> {
  const read = async ({ key, known }: PreviewedKey, bounds?: typeof VALUE_LIMIT): Promise<Read> => {
    const minModRevision = known === null ? 0n : BigInt(known) + 1n;
    const abort = linkedAbort(decoding.signal);
    const limit = withinMs && setTimeout(() => abort.abort(), client.limitMs(withinMs));
    try {
      // The count has the keys that are left out for their revision, too.
      const { kvs, count } = await range(
        client,
        { key, minModRevision },
        { signal: abort.signal, ...VALUE_DEADLINE, ...bounds },
      );
      const [kv] = kvs;
      if (!kv) return { result: count > 0n ? 'unchanged' : null, bytes: 0 };
      return { result: await keyPreviewOf(kv, fields, decoding), bytes: kv.value.length };
    } catch (error) {
      if (decoding.signal.aborted || !abort.signal.aborted) throw error;
      return LEFT_OUT;
    } finally {
      clearTimeout(limit);
      void abort.dispose();
    }
  };
  let large = Promise.resolve(LEFT_OUT);
  const readAnySize = (key: PreviewedKey) =>
    read(key, VALUE_LIMIT).catch((error: unknown) => {
      if (!isOverLimit(error)) throw error;
      return withinMs ? LEFT_OUT : (large = large.then(() => read(key)));
    });
  return readEach(keys, readAnySize, client.limitMs(TURN_MS));
}
