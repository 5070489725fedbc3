import type { KeyVersion, VersionPlace } from '@shared/contract/history';
import type { ValuePreview } from '@shared/contract/values';
import { Failure, isFailure } from '../base/failure';
import { range } from '../etcd/calls/kv';
import type { KeyValue } from '../etcd/gen/mvcc_pb';
import { VALUE_DEADLINE } from '../etcd/limits';
import type { Reader } from '../etcd/past/span';

/** After this long, or this many bytes of values, the versions that were read are returned. */
const TURN = { ms: 1000, bytes: 4 * 2 ** 20 };

type Wanted = VersionPlace & { readonly key: Uint8Array; readonly count: number };

/** See `versions` of the contract. */
export async function readVersions(
  reader: Reader,
  wanted: Wanted,
  previewsOf: (kvs: readonly KeyValue[]) => Promise<readonly ValuePreview[]>,
): Promise<KeyVersion[]> {
  const until = performance.now() + TURN.ms;
  const kvs: KeyValue[] = [];
  let [revision, bytes] = [await revisionOf(reader, wanted), 0];
  do {
    const kv = await readIn(reader, wanted, revision, false);
    kvs.push(kv);
    if (kv.version === 1n) break;
    bytes += kv.value.length;
    revision = kv.modRevision - 1n;
  } while (kvs.length < wanted.count && bytes < TURN.bytes && performance.now() < until);
  const previews = await previewsOf(kvs);
  return kvs.map(({ version, modRevision, value }, at) => ({
    version: Number(version),
    revision: String(modRevision),
    size: value.length,
    preview: previews[at] ?? { steps: [], line: '', fact: null },
  }));
}

/** A revision at which the key had the wanted version. */
async function revisionOf(reader: Reader, wanted: Wanted): Promise<bigint> {
  const version = BigInt(wanted.version);
  let [low, high] = [BigInt(wanted.created), BigInt(wanted.upTo)];
  for (let probe = high; low <= high; probe = (low + high) / 2n) {
    const kv = await readIn(reader, wanted, probe, true).catch((error: unknown) => {
      if (!isFailure(error) || error.code !== 'REVISION_COMPACTED') throw error;
    });
    if (kv?.version === version) return probe;
    if (kv && kv.version > version) high = kv.modRevision - 1n;
    else low = probe + 1n;
  }
  throw new Failure('REVISION_COMPACTED', { revision: String(high), compacted: null });
}

/** WENT_BACK when the key does not have that life at the revision, as in another history. */
async function readIn(
  { client, signal }: Reader,
  { key, created }: Wanted,
  revision: bigint,
  keysOnly: boolean,
) {
  const { kvs } = await range(client, { key, revision, keysOnly }, { signal, ...VALUE_DEADLINE });
  if (kvs[0]?.createRevision !== BigInt(created))
    throw new Failure('WENT_BACK', { revision: String(revision) });
  return kvs[0];
}
