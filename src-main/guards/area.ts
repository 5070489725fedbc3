import { presentOf } from '@shared/contract/base/connection-ref';
import type { Connections } from '../connections/connections';
import { GrantsWatch } from '../etcd/rights/grants-watch';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import type { Locks } from './locks';

interface Needs {
  readonly locks: Locks;
  readonly connections: Pick<Connections, 'client'>;
}

/** Registers the area of guards. */
export function guardsArea({ locks, connections }: Needs, os: Implementer['guards']) {
  const router = {
    watch: os.watch.handler(({ signal }) => serveLive(locks, signal)),
    unlock: os.unlock.handler(({ input }) => locks.unlock(input.connection)),
    lock: os.lock.handler(({ input }) => locks.lock(input.connection)),
    rights: os.rights.handler(({ input, signal }) => {
      const watch = GrantsWatch.of(connections.client(presentOf(input.connection)));
      return serveLive(watch.rights, signal, watch.hold());
    }),
  };
  return { router, dispose: () => locks.dispose() } satisfies Area<unknown>;
}
