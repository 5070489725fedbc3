import { ref, type Ref, watch } from 'vue';
import type { ListWindow } from '../rpc/list';

/** How far a row is looked for in each direction. */
const FARTHEST = 1000;

/** The active row of a list whose rows move. It follows its item among the loaded rows, and is null when that is not found. */
export function useFollowedRow<R>(
  list: Pick<ListWindow<R>, 'length' | 'peek'>,
  idOf: (row: R) => string,
): Ref<number | null> {
  const active = ref<number | null>(null);
  /** Undefined while the active row loads. */
  let followed: string | undefined;

  function idAt(index: number | null): string | undefined {
    const row = index === null || index < 0 ? undefined : list.peek(index);
    return row === undefined ? undefined : idOf(row);
  }
  function findFrom(from: number): number | null {
    for (let distance = 1; distance <= FARTHEST; distance++)
      for (const index of [from + distance, from - distance]) if (idAt(index) === followed) return index;
    return null;
  }

  watch(active, (index) => (followed = idAt(index)), { flush: 'sync' });
  watch(
    () => [active.value, idAt(active.value), list.length.value] as const,
    ([index, id, length]) => {
      followed ??= id;
      const isLoading = index !== null && id === undefined && index < length;
      if (index !== null && id !== followed && !isLoading) active.value = findFrom(index);
    },
  );
  return active;
}
