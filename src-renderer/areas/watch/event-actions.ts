import { Copy, FolderTree, PanelRightOpen, RotateCcw, Undo2 } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { EventRow, WatchEvent } from '@shared/contract/watch';
import { toWriteIn } from '../../connection/needs';
import { t } from '../../i18n/text';
import type { Action } from '../../actions/action';
import { type Actions, useActions } from '../../actions/use-actions';
import { useConnection } from '../../connection/current';
import { openPlace } from '../../navigation/open-place';
import { engine } from '../../rpc/engine';
import { showToast } from '../../ui/overlays/toast';
import { copyDecoded, copyWholeKey } from '../../values/copy';
import { announceFailure } from '../../words/announce';
import { formatNumber } from '../../words/format';
import { restorePrevious, undoTransaction } from './restore/undo';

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
      id: 'restore',
      section: 'restore',
      title: () => t('history.watch.restore'),
      command: () => t('history.watch.restore'),
      icon: RotateCcw,
      writes: true,
      needs: () => toWriteIn(),
      applies: ({ group }) => !group,
      disabledReason: ({ change }) => (change === 'created' ? t('history.watch.wasCreated') : null),
      run: (row) => void withWhole(row, (event) => connection.ref && restorePrevious(connection.ref, event)),
    },
    {
      id: 'undo',
      section: 'restore',
      title: ({ group }) =>
        group ? t('history.watch.undoCounted', { n: formatNumber(group.count) }) : t('history.watch.undo'),
      command: () => t('history.watch.undo'),
      icon: Undo2,
      writes: true,
      needs: () => toWriteIn(),
      run: (row) =>
        void (connection.ref && undoTransaction(connection.ref, watch(), row).catch(announceFailure)),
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
