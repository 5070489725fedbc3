import { bytesEqual } from '@shared/bytes';
import type { TxnRequest } from './gen/kv_pb';

/**
 * Whether a transaction that writes could leave the members with different data. Up to etcd 3.6, only the member that was asked
 * runs its reads. When one of them fails, that member refuses the transaction and all others apply it (etcd 18667).
 *
 * So a read must not name a revision, which may be compacted. It must also have the keys of a compare, because every member
 * checks the user's right to read those.
 */
export function mayDiverge({ compare, success, failure }: TxnRequest): boolean {
  return [...success, ...failure].some(({ request }) => {
    if (request.case === 'requestTxn') return mayDiverge(request.value);
    if (request.case !== 'requestRange') return false;
    const { key, rangeEnd, revision } = request.value;
    return (
      revision !== 0n ||
      !compare.some((each) => bytesEqual(each.key, key) && bytesEqual(each.rangeEnd, rangeEnd))
    );
  });
}
