import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { usePendingActions } from '../actions/pending-actions';
import { nameOf } from '../connection/choice';
import { useConnection } from '../connection/current';
import { engine } from '../rpc/engine';
import { useLive } from '../rpc/live';
import { type Sender, THIS_WINDOW } from '../rpc/wire';
import { askBeforeLeaving } from '../ui/form/unsaved';

/** The writes of all connections that wait for a leader and were not sent yet. */
export const useHeldWrites = defineStore('heldWrites', () => {
  const connection = useConnection();
  const { busy, run } = usePendingActions();
  const feed = useLive((signal) => engine.members.held({}, { signal }));
  const all = computed(() => (feed.stale.value ? [] : (feed.state.value ?? [])));
  const ownCount = computed(
    () =>
      all.value.flatMap(({ writes }) => writes).filter(({ sender }) => sender?.startsWith(THIS_WINDOW))
        .length,
  );
  // This window's writes would end with it.
  askBeforeLeaving(() => ownCount.value > 0);
  const cancelling = (at: ConnectionRef) => `cancelHeld ${nameOf(at)}`;

  return {
    /** How many of them this window made. */
    ownCount,
    /** The connections where writes wait; none while the engine does not answer. */
    waiting: computed(() =>
      all.value.map(({ connection: at, writes }) => ({
        at,
        ids: writes.map(({ id }) => id),
        name: connection.find(at)?.name ?? '',
        isCancelling: busy(cancelling(at)),
      })),
    ),
    /** The write of that sender, if it waits. A sender writes one thing at a time. */
    of({ context }: Sender): { readonly at: ConnectionRef; readonly id: string } | null {
      for (const { connection: at, writes } of all.value) {
        const own = writes.find(({ sender }) => sender === context.sender);
        if (own) return { at, id: own.id };
      }
      return null;
    },
    /** Takes those writes back: each fails with NOT_SENT. */
    cancel(ids: string[], at: ConnectionRef): void {
      void run(cancelling(at), () => engine.members.cancelHeld({ connection: at, ids }));
    },
  };
});
