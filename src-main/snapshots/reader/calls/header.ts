import type { Database } from '../store/database';

/** The header of every answer. A snapshot is a cluster of one member, which leads for ever. */
export function headerOf({ id, store }: Database) {
  return { clusterId: id, memberId: id, revision: BigInt(store.revision), raftTerm: 1n };
}
