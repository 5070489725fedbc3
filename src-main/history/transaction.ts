import { MAX_LISTED, type Transaction } from '@shared/contract/history';
import { Failure } from '../base/failure';
import { ALL_KEYS, range } from '../etcd/calls/kv';
import { asReadFrom } from '../etcd/expected-cluster';
import { replay } from '../etcd/past/replay';
import { readableIn, type Reader } from '../etcd/past/span';

/** See `transaction` of the contract. */
export async function transactionAt(reader: Reader, revision: bigint): Promise<Transaction> {
  const { client, signal } = reader;
  const { ranges, key, isPartial } = await readableIn(reader, { key: ALL_KEYS, rangeEnd: ALL_KEYS });
  // An undo needs the revision before.
  const after = revision - 1n;
  await range(client, { key, revision: after, countOnly: true }, { signal });
  const readFrom = asReadFrom(client.lineage.present);
  const keys: Transaction['keys'] = [];
  await replay(reader, {
    ranges,
    after,
    upTo: revision,
    take(kv, isDeleted) {
      if (keys.push({ key: new Uint8Array(kv.key), isDeleted }) > MAX_LISTED)
        throw new Failure('TRANSACTION_TOO_LARGE', { limit: MAX_LISTED, revision: String(after) });
    },
  });
  return { keys, isPartial, ...readFrom };
}
