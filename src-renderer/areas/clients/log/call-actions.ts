import { Copy, FolderTree, Funnel, Timer } from '@lucide/vue';
import type { CallRow } from '@shared/contract/clients';
import { leaseText } from '@shared/lease-id';
import { type Actions, useActions } from '../../../actions/use-actions';
import { t } from '../../../i18n/text';
import { openPlace } from '../../../navigation/open-place';
import { copyWholeKey } from '../../../values/copy';
import { partsInKeys } from '../state/range-place';
import { useClientsView } from '../state/store';

const partsOf = ({ range }: CallRow) => range && partsInKeys(range);

/** The actions on a call in the log. */
export function useCallActions(): Actions<CallRow> {
  const view = useClientsView();
  return useActions<CallRow>('clients.call', [
    {
      id: 'openKeys',
      section: 'open',
      title: () => t('clients.openKeys'),
      icon: FolderTree,
      applies: (call) => partsOf(call) !== null,
      run: (call) => openPlace({ area: 'keys', connection: null, parts: partsOf(call) ?? {} }),
    },
    {
      id: 'openLease',
      section: 'open',
      title: () => t('keys.key.openLease'),
      icon: Timer,
      applies: ({ lease }) => lease !== null,
      run: ({ lease }) =>
        openPlace({ area: 'leases', connection: null, parts: { lease: leaseText(lease ?? '') } }),
    },
    {
      id: 'onlyClient',
      section: 'filter',
      title: () => t('clients.log.onlyClient'),
      icon: Funnel,
      run: ({ client }) => (view.client = client),
    },
    {
      id: 'copyKey',
      section: 'copy',
      title: () => t('watch.details.copyKey'),
      icon: Copy,
      applies: ({ range }) => range !== null,
      run: ({ range }) => void (range && copyWholeKey(range.key)),
    },
  ]);
}
