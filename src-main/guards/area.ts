import { presentOf } from '@shared/contract/base/connection-ref';
import { LiveValue } from '../base/live';
import type { Connections } from '../connections/connections';
import { GrantsWatch } from '../etcd/rights/grants-watch';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';

/** Registers the area of guards. */
export function guardsArea(
  { connections }: { readonly connections: Pick<Connections, 'client'> },
  os: Implementer['guards'],
) {
  const state = new LiveValue({ unlocked: [] });
  const router = {
    watch: os.watch.handler(({ signal }) => serveLive(state, signal)),
    unlock: os.unlock.handler(() => undefined),
    lock: os.lock.handler(() => undefined),
    rights: os.rights.handler(({ input, signal }) => {
      const watch = GrantsWatch.of(connections.client(presentOf(input.connection)));
      return serveLive(watch.rights, signal, watch.hold());
    }),
  };
  return { router };
}
