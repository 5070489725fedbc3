import { leaseSorts } from '@shared/contract/leases';
import { ref, watch } from 'vue';
import { engine } from '../../rpc/engine';
import { useLeaseColumns } from './columns';
import { useLeaseRows } from './lease-rows';
import { useLeases } from './store';

/**
 * The window on the list of leases. The selection is a lease, not a row, so it follows the lease when the
 * order changes.
 */
export function useLeaseList() {
  const leases = useLeases();
  const columns = useLeaseColumns();
  const { name, list, row } = useLeaseRows(() => {
    const { connection, search } = leases;
    const { by, descending } = columns.sort.value ?? { by: 'remaining', descending: false };
    const sort = leaseSorts.find((each) => each === by) ?? 'remaining';
    return connection && { connection, sort, descending, search };
  });

  const active = ref<number | null>(null);
  /** A chosen row that is still loading. */
  const pending = ref<number | null>(null);
  watch(
    () => (pending.value === null ? undefined : list.row(pending.value)),
    (row) => {
      if (!row) return;
      pending.value = null;
      leases.selected = row.id;
    },
    { flush: 'sync' },
  );
  function choose(index: number | null): void {
    active.value = index;
    pending.value = index;
  }

  /** Read through a function; otherwise the compiler assumes it cannot change during an await. */
  const isPending = () => pending.value !== null;
  let finding = false;
  /** Finds the row of the chosen lease when its row now holds another. One request at a time. */
  async function find(): Promise<void> {
    const id = leases.selected;
    if (finding || id === null || isPending()) return;
    finding = true;
    const found = await engine.leases.find({ list: name, id }).catch(() => null);
    finding = false;
    if (leases.selected !== id) await find();
    else if (!isPending()) active.value = found?.row ?? null;
  }
  watch(
    () => {
      const at = active.value === null ? undefined : list.peek(active.value)?.id;
      return [leases.selected, at, list.version.value] as const;
    },
    ([id, at]) => {
      if (id === null) active.value = null;
      else if (id !== at) void find();
    },
    { immediate: true },
  );

  return { name, list: { ...list, row }, columns, active, choose };
}
