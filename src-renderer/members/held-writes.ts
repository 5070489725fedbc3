import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defineStore } from 'pinia';
import { computed, shallowReactive } from 'vue';
import { useUnderWay } from '../actions/under-way';
import { isSameConnection, nameOf } from '../connection/choice';
import { useConnection } from '../connection/current';
import { engine } from '../rpc/engine';
import { useLive } from '../rpc/live';
import { askBeforeLeaving } from '../ui/form/unsaved';

/** The writes of all connections that wait for a leader and were not sent yet. */
export const useHeldWrites = defineStore('heldWrites', () => {
  const connection = useConnection();
  const { busy, run } = useUnderWay();
  const feed = useLive((signal) => engine.members.held({}, { signal }));
  const all = computed(() => (feed.stale.value ? [] : (feed.state.value ?? [])));
  const own = shallowReactive(new Set<string>());
  askBeforeLeaving(() => all.value.some(({ ids }) => ids.some((id) => own.has(id))));
  const cancelling = (at: ConnectionRef) => `cancelHeld ${nameOf(at)}`;

  return {
    /** The connections where writes wait; none while the engine does not answer. */
    waiting: computed(() =>
      all.value.map(({ connection: at, ids }) => ({
        at,
        ids,
        name: connection.connections.find(({ ref }) => isSameConnection(ref, at))?.name ?? '',
        isCancelling: busy(cancelling(at)),
      })),
    ),
    /** The writes that wait at a connection, by default the one that is shown. */
    idsAt: (at = connection.ref): readonly string[] =>
      all.value.find((each) => isSameConnection(each.connection, at))?.ids ?? [],
    /** Marks a write as this window's. It would end with the window, so the window asks before it closes. */
    claim: (id: string): void => void own.add(id),
    /** Takes those writes back: each fails with NOT_SENT. */
    cancel(ids: readonly string[], at = connection.ref): void {
      if (at) void run(cancelling(at), () => engine.members.cancelHeld({ connection: at, ids: [...ids] }));
    },
  };
});
