import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { Log } from '../base/log';
import type { Connections } from '../connections/connections';
import { asReadFrom } from '../etcd/expected-cluster';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { compactionGains } from './compaction-gains';
import type { Storage } from './storage';

interface Needs {
  readonly storage: Storage;
  readonly connections: Pick<Connections, 'client'>;
  readonly log: Log;
}

/** Registers the area of the members' space, compaction and defragmentation. */
export function storageArea({ storage, connections, log }: Needs, os: Implementer['storage']) {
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
    gains: os.gains.handler(({ input, signal = new AbortController().signal }) =>
      compactionGains({ client: connections.client(presentOf(input.connection)), log, signal }),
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
