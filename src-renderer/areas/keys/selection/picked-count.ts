import { computed, type ComputedRef, nextTick, shallowRef, watch } from 'vue';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import type { KeysView } from '../view/view';

export interface PickedCount {
  /** How many keys are picked; null until the engine first tells. While it counts again, the number before. */
  readonly count: ComputedRef<number | null>;
  /** Resolves when `count` is that of the selection as it is, or nothing is picked. */
  readonly settled: () => Promise<void>;
  /** Whether all hits are picked, and the search may still find more. */
  readonly isGrowing: ComputedRef<boolean>;
}

/** Counts the picked keys, live. `tree` is the name of the open tree. */
export function usePickedCount(
  { picks, isPicking }: Pick<KeysView, 'picks' | 'isPicking'>,
  tree: () => string | null,
): PickedCount {
  /** Stands for the selection in the stream's key, which is compared as JSON. */
  const serial = shallowRef(0);
  watch(picks, () => serial.value++, { flush: 'sync' });
  const { state: inTree } = useLiveOf(
    () => {
      const [name, now] = [tree(), picks.value];
      return name === null || now?.search !== null ? null : { name, serial: serial.value, picks: now };
    },
    ({ name, picks: { listed } }, signal) =>
      engine.keys.tree.pickedCount({ tree: name, ...listed }, { signal }),
  );
  const { state: search } = useLiveOf(
    () => (picks.value?.isAll ? picks.value.search : null),
    (id, signal) => engine.keys.search.state({ search: id }, { signal }),
  );

  function counted(): number | null {
    const now = picks.value;
    if (!now?.search) return inTree.value;
    return now.isAll ? search.value && search.value.hits - (now.size - 1) : now.size;
  }
  const isSettled = () => !isPicking.value && (picks.value === null || counted() !== null);
  async function settled(): Promise<void> {
    await nextTick();
    if (!isSettled()) await new Promise((resolve) => watch(isSettled, resolve, { once: true }));
  }

  return {
    settled,
    count: computed((before) => picks.value && (counted() ?? before ?? null)),
    isGrowing: computed(() => search.value?.phase === 'searching'),
  };
}
