import { FileDown, FileOutput, FolderInput, Timer, Trash2 } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSource } from '@shared/contract/sources';
import { type ComputedRef, defineAsyncComponent, inject, type InjectionKey, provide } from 'vue';
import type { Action } from '../../../actions/action';
import { registerCommands } from '../../../actions/commands';
import { useActions } from '../../../actions/use-actions';
import { openReview } from '../../../changes/review';
import { toWriteIn } from '../../../connection/needs';
import { t } from '../../../i18n/text';
import type { MenuItem } from '../../../ui/overlays/menu';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';
import { openExport } from '../files/dialogs';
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
  readonly menu: () => readonly MenuItem[];
  readonly disabledReason: (id: SelectionAction) => string | null;
  readonly run: (id: SelectionAction) => void;
}

/** Opens an action's dialog. `clear` ends the selection. */
type Open = (source: ConnectionSource, clear: () => void) => void;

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
  const { count, settled, isGrowing } = usePickedCount(view, tree);
  const counted = (text: `selection.${'removeTitle' | `menu.${SelectionAction}`}`) =>
    t(text, { n: formatNumber(count.value ?? 0) }, count.value ?? 0);

  function disabledReason(): string | null {
    if (isGrowing.value) return t('selection.searching');
    return count.value === 0 && !view.isPicking.value ? t('selection.none') : null;
  }
  /** A quick key press may come before the rows are read and counted. */
  async function start(open: Open): Promise<void> {
    await settled();
    const picks = view.picks.value;
    if (!picks || disabledReason() !== null) return;
    open(await sourceOf(connection, view, picks), () => {
      // The user may have picked other keys while the job ran.
      if (view.picks.value === picks) view.picks.value = null;
    });
  }
  const action = (
    id: SelectionAction,
    look: Pick<Action<KeysView>, 'icon' | 'writes' | 'destroys'>,
    open: Open,
  ): Action<KeysView> => ({
    id,
    section: look.destroys ? 'remove' : 'change',
    title: () => counted(`selection.menu.${id}`),
    command: () => t(`selection.command.${id}`),
    ...look,
    ...(look.writes && { needs: () => toWriteIn() }),
    disabledReason,
    run: () => void start(open).catch(announceFailure),
  });
  const actions = useActions('keys.selection', [
    action('move', { icon: FolderInput, writes: true }, (source, onMoved) =>
      keys.openDialog(MoveKeys, { source, of: 'selection', count: count.value, onMoved }),
    ),
    action('copy', { icon: FileOutput }, (source) =>
      keys.openDialog(CopyKeys, { source, count: count.value }),
    ),
    action('export', { icon: FileDown }, openExport),
    action('lease', { icon: Timer, writes: true }, (source) =>
      keys.openDialog(LeaseKeys, { source, count: count.value }),
    ),
    action('remove', { icon: Trash2, writes: true, destroys: true }, (source, onApplied) =>
      openReview({ title: counted('selection.removeTitle'), request: { kind: 'delete', source }, onApplied }),
    ),
  ]);
  registerCommands(() => actions.commands(t('keys.command.group'), view.picks.value && view));

  const selection: KeySelection = {
    count,
    menu: () => actions.menu(view),
    disabledReason: (id) => actions.disabledReason(id, view),
    run: (id) => void actions.run(id, view),
  };
  provide(selectionKey, selection);
  return selection;
}
