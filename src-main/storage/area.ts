import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Connections } from '../connections/connections';
import { asReadFrom } from '../etcd/expected-cluster';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { Storage } from './storage';

interface Needs {
  readonly storage: Storage;
  readonly connections: Pick<Connections, 'client'>;
}

/** Registers the area of the members' space, compaction and defragmentation. */
export function storageArea({ storage, connections }: Needs, os: Implementer['storage']) {
  const router = {
    watch: os.watch.handler(({ input, signal }) => {
      const followed = storage.follow(input.connection);
      return serveLive(followed.state, signal, followed);
    }),
    current: os.current.handler(({ input }) => storage.current(input.connection)),
    revisions: os.revisions.handler(
      async ({ input: { connection }, signal = new AbortController().signal }) => {
        const { oldest, newest } = await storage.revisions(connection, signal);
        const from = asReadFrom(connections.client(connection).lineage.present);
        return { oldest: String(oldest), newest: String(newest), from };
      },
    ),
    compact: os.compact.handler(({ input: { connection, revision, from } }) => ({
      job: storage.compact(connection, BigInt(revision), from),
    })),
    defragment: os.defragment.handler(({ input: { connection, ...options } }) => ({
      job: storage.defragment(connection, options),
    })),
    compareHashes: os.compareHashes.handler(({ input, signal }) =>
      storage.compareHashes(input.connection, signal),
    ),
  };
  return {
    router,
    isWriting: (connection: ConnectionRef) => storage.isWriting(connection),
    retain: (isThere: (connection: ConnectionRef) => boolean) => storage.retain(isThere),
  };
}
