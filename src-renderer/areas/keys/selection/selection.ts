import { Download, FileOutput, FolderInput, Timer, Trash2 } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSource } from '@shared/contract/sources';
import { type ComputedRef, defineAsyncComponent, inject, type InjectionKey, provide } from 'vue';
import type { Action } from '../../../actions/action';
import { registerCommands } from '../../../actions/commands';
import { useActions } from '../../../actions/use-actions';
import { openReview } from '../../../changes/review';
import { t } from '../../../i18n/text';
import type { MenuItem } from '../../../ui/overlays/menu';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { openExport } from '../files/dialogs';
import type { Picks } from '../view/picks';
import { useKeys } from '../view/store';
import type { KeysView } from '../view/view';
import { usePickedCount } from './picked-count';
import { sourceOf } from './picked-source';

const MoveKeys = defineAsyncComponent(() => import('../move/MoveKeys.vue'));
const CopyKeys = defineAsyncComponent(() => import('../move/CopyKeys.vue'));
const LeaseKeys = defineAsyncComponent(() => import('../lease/LeaseKeys.vue'));

export type SelectionAction = 'remove' | 'move' | 'copy' | 'export' | 'lease';

/** The picked keys, and what can be done with them. */
export interface KeySelection {
  readonly count: ComputedRef<number | null>;
  /** Empty while nothing is picked. */
  readonly menu: () => readonly MenuItem[];
  readonly disabledReason: (id: SelectionAction) => string | null;
  readonly run: (id: SelectionAction) => void;
}

const selectionKey: InjectionKey<KeySelection> = Symbol('selection');

/** The selection of the key browser around this component; null outside of one. */
export const useSelection = (): KeySelection | null => inject(selectionKey, null);

/** Gives the view's selection its actions and commands, for this component and those in it. `tree` names the open tree. */
export function provideSelection(
  connection: ConnectionRef,
  view: KeysView,
  tree: () => string | null,
): KeySelection {
  const keys = useKeys();
  const { count, isGrowing } = usePickedCount(view, tree);
  const counted = (text: `selection.${'removeTitle' | `menu.${SelectionAction}`}`) =>
    t(text, { n: formatNumber(count.value ?? 0) }, count.value ?? 0);

  function disabledReason(): string | null {
    if (view.isPicking.value || count.value === null) return t('selection.counting');
    if (isGrowing.value) return t('selection.searching');
    return count.value === 0 ? t('selection.none') : null;
  }
  function action(
    id: SelectionAction,
    look: Pick<Action<Picks>, 'icon' | 'writes' | 'destroys'>,
    open: (source: ConnectionSource, clear: () => void) => void,
  ): Action<Picks> {
    return {
      id,
      section: look.destroys ? 'remove' : 'change',
      title: () => counted(`selection.menu.${id}`),
      command: t(`selection.command.${id}`),
      ...look,
      disabledReason,
      run(picks) {
        // The user may pick other keys while the job runs.
        const clear = () => {
          if (view.picks.value === picks) view.picks.value = null;
        };
        sourceOf(connection, view, picks).then((source) => open(source, clear), announceFailure);
      },
    };
  }
  const actions = useActions('keys.selection', [
    action('move', { icon: FolderInput, writes: true }, (source, onMoved) =>
      keys.openDialog(MoveKeys, { source, of: 'selection', count: count.value, onMoved }),
    ),
    action('copy', { icon: FileOutput }, (source) =>
      keys.openDialog(CopyKeys, { source, count: count.value }),
    ),
    action('export', { icon: Download }, openExport),
    action('lease', { icon: Timer, writes: true }, (source) =>
      keys.openDialog(LeaseKeys, { source, count: count.value }),
    ),
    action('remove', { icon: Trash2, writes: true, destroys: true }, (source, onApplied) =>
      openReview({ title: counted('selection.removeTitle'), request: { kind: 'delete', source }, onApplied }),
    ),
  ]);
  registerCommands(() => actions.commands(t('keys.command.group'), view.picks.value));

  const selection: KeySelection = {
    count,
    menu: () => (view.picks.value ? actions.menu(view.picks.value) : []),
    disabledReason: (id) =>
      view.picks.value ? actions.disabledReason(id, view.picks.value) : disabledReason(),
    run: (id) => void (view.picks.value && actions.run(id, view.picks.value)),
  };
  provide(selectionKey, selection);
  return selection;
}
