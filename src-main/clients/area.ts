import type { CallLogRow } from '@shared/contract/clients';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { closing, ListViews, serveLive } from '../rpc/streams';
import { callView } from './call-view';
import type { Clients } from './clients';

/** Registers the area of the programs that are connected to local clusters. */
export function clientsArea({ clients }: { readonly clients: Clients }, os: Implementer['clients']) {
  const views = new ListViews<CallLogRow>();
  const router = {
    state: os.state.handler(({ input: { cluster }, signal }) =>
      clients.with(cluster, ({ state }) => serveLive(state, signal, clients.hold(cluster))),
    ),
    details: os.details.handler(({ input: { cluster, client }, signal }) =>
      clients.with(cluster, (observer) => serveLive(observer.details(client), signal, clients.hold(cluster))),
    ),
    log: {
      open: os.log.open.handler(({ input: { cluster, ...filter }, signal }) =>
        clients.with(cluster, ({ log }) => {
          const stream = views.open(callView(log, filter), signal);
          const held = clients.hold(cluster);
          return closing(stream, () => void held.dispose(), signal);
        }),
      ),
      rows: os.log.rows.handler(({ input }) => views.rows(input)),
    },
    pause: os.pause.handler(({ input }) =>
      clients.with(input.cluster, (observer) => observer.setPaused(input.paused)),
    ),
    clear: os.clear.handler(({ input }) => clients.with(input.cluster, ({ log }) => log.clear())),
    disturb: os.disturb.handler(({ input }) => clients.disturb(input.cluster, input.client, input.fault)),
    restore: os.restore.handler(({ input }) => clients.restore(input.cluster, input.client)),
    reset: os.reset.handler(({ input }) => clients.reset(input.cluster, input.client)),
  };
  return { router, retain: (isThere) => clients.retain(isThere) } satisfies Area<unknown>;
}
