import { Copy, FolderTree, PanelRightOpen } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { EventRow, WatchEvent } from '@shared/contract/watch';
import { t } from '../../i18n/text';
import type { Action } from '../../actions/action';
import { type Actions, useActions } from '../../actions/use-actions';
import { useConnection } from '../../connection/current';
import { openPlace } from '../../navigation/open-place';
import { engine } from '../../rpc/engine';
import { showToast } from '../../ui/overlays/toast';
import { copyDecoded, copyWholeKey } from '../../values/copy';
import { announceFailure } from '../../words/announce';

/** The actions on a change in the log of `watch`. */
export function useEventActions(watch: () => string, open: (row: EventRow) => void): Actions<EventRow> {
  /** A row has only the start of key and value: what is used is the whole. */
  async function withWhole({ seq }: EventRow, use: (event: WatchEvent) => unknown): Promise<void> {
    try {
      const event = await engine.watch.event({ watch: watch(), seq });
      if (event) await use(event);
      else showToast({ tone: 'warn', title: t('watch.details.gone') });
    } catch (error) {
      announceFailure(error);
    }
  }
  const connection = useConnection();
  const openKey = (row: EventRow) =>
    withWhole(row, ({ key }) =>
      openPlace({ area: 'keys', connection: connection.ref, parts: { key: toText(key) } }),
    );
  const valueOf = ({ value, previous }: WatchEvent) => value ?? previous?.value ?? new Uint8Array(0);

  const all: readonly Action<EventRow>[] = [
    {
      id: 'details',
      section: 'open',
      title: () => t('watch.details.show'),
      icon: PanelRightOpen,
      run: open,
    },
    {
      id: 'openKey',
      section: 'open',
      title: () => t('keys.key.open'),
      icon: FolderTree,
      run: (row) => void openKey(row),
    },
    {
      id: 'copyKey',
      section: 'copy',
      title: () => t('watch.details.copyKey'),
      icon: Copy,
      run: (row) => void withWhole(row, ({ key }) => copyWholeKey(key)),
    },
    {
      id: 'copyValue',
      section: 'copy',
      title: () => t('watch.details.copyValue'),
      icon: Copy,
      disabledReason: ({ value, previous }) =>
        value === null && previous === null ? t('watch.details.noValue') : null,
      run: (row) =>
        void withWhole(
          row,
          (event) => connection.ref && copyDecoded(connection.ref, event.key, valueOf(event)),
        ),
    },
  ];
  return useActions('watch.event', all);
}
