import type { LeaseRow, LeasesQuery } from '@shared/contract/leases';
import { engine } from '../../rpc/engine';
import { type ListWindow, useList } from '../../rpc/list';
import { randomName } from '../../rpc/wire';
import { useVisibleRange } from './visible-range';

/**
 * A list of leases whose drawn rows are kept up to date, until the effect scope ends; no list while `query` returns
 * null.
 */
export function useLeaseRows(query: () => Omit<LeasesQuery, 'list'> | null) {
  const name = randomName();
  const visibleRange = useVisibleRange((from, to) => engine.leases.look({ list: name, from, to }));
  let view = '';
  const list: ListWindow<LeaseRow> = useList<LeasesQuery, LeaseRow>(
    {
      open: (now, options) => engine.leases.open(now, options),
      rows: async (input, options) => {
        const answer = await engine.leases.rows(input, options);
        if (input.view !== view) visibleRange.again();
        view = input.view;
        return answer;
      },
    },
    () => {
      const asked = query();
      return asked && { ...asked, list: name };
    },
  );

  /** The row to draw. */
  function row(index: number): LeaseRow | undefined {
    visibleRange.drawn(index);
    return list.row(index);
  }
  return { name, list, row };
}
