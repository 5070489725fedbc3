import type { LeaseRow } from '@shared/contract/leases';
import { onScopeDispose, ref } from 'vue';
import { engineNow } from '../../../rpc/engine-clock';

/** All rows count down together, in one redraw. */
const TICK_MS = 1000;

/** Counts leases down by this window's clock between reports of the engine. One clock serves all visible leases. */
export interface LeaseClock {
  /** Milliseconds a lease has left now; null when unknown. Reactive. */
  remaining(row: LeaseRow): number | null;
}

/** When each row was made, by `performance.now`. It is worked out once, so a later change of the system's time moves no countdown. */
const madeAt = new WeakMap<LeaseRow, number>();

/** Ticks until the effect scope ends. */
export function useLeaseClock(): LeaseClock {
  const now = ref(performance.now());
  const timer = setInterval(() => (now.value = performance.now()), TICK_MS);
  onScopeDispose(() => clearInterval(timer));

  return {
    remaining(row) {
      const made = madeAt.get(row) ?? performance.now() - (engineNow() - row.at);
      madeAt.set(row, made);
      // A row can be newer than the last tick.
      return row.life && row.life.remainingMs - Math.max(0, now.value - made);
    },
  };
}
