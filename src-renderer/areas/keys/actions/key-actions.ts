import {
  ChevronsDownUp,
  ChevronsUpDown,
  Copy,
  CopyPlus,
  Crosshair,
  Eye,
  FileOutput,
  FileCode,
  FolderX,
  TextCursorInput,
  Pencil,
  Plus,
  RefreshCw,
  Timer,
  Trash2,
} from '@lucide/vue';
import { presentOf } from '@shared/contract/base/connection-ref';
import { keyForm } from '@shared/contract/etcdctl';
import type { KeyValue } from '@shared/contract/keys';
import type { ConnectionSource, Selection } from '@shared/contract/sources';
import { defineAsyncComponent } from 'vue';
import { t } from '../../../i18n/text';
import { type Actions, useActions } from '../../../actions/use-actions';
import { isSameConnection } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { toWriteIn, toWriteKey } from '../../../connection/needs';
import { openPlace } from '../../../navigation/open-place';
import { engine } from '../../../rpc/engine';
import { showToast } from '../../../ui/overlays/toast';
import { announceFailure } from '../../../words/announce';
import type { MenuItem } from '../../../ui/overlays/menu';
import { useCompareActions } from '../compare/compare-actions';
import { useFileActions } from '../files/file-actions';
import { useHistoryActions } from '../history/history-actions';
import { useSnapshotKeyActions } from '../snapshot/snapshot-actions';
import { useTxnActions } from '../txn/txn-actions';
import { useFindActions } from '../search/queries/bookmarks';
import { useKeyAccessActions } from './access-actions';
import { copyKey, copyPrefix } from './copy';
import { copyKeyAs } from './copy-as';
import { prefixOf, tooLong } from '../view/paths';
import { type Question, useKeys } from '../view/store';
import { isFolder, isKey, type KeyAction, type KeySubject, SECTIONS } from '../view/subject';

const CopyKeys = defineAsyncComponent(() => import('../move/CopyKeys.vue'));
const MoveKeys = defineAsyncComponent(() => import('../move/MoveKeys.vue'));

const onKey = ({ path }: KeySubject) => toWriteKey(path);
const inFolder = ({ path }: KeySubject) => toWriteIn(path);

/** Actions that only some places offer for a path: the tree expands folders, an open key can be reloaded. */
export interface KeyAbilities {
  readonly edit?: (subject: KeySubject) => void;
  readonly expandAll?: (subject: KeySubject) => void;
  readonly collapseAll?: (subject: KeySubject) => void;
  readonly reveal?: (subject: KeySubject) => void;
  readonly reload?: (subject: KeySubject) => void;
}

interface KeyActions extends Actions<KeySubject> {
  /** The menu without the actions that the place has buttons for. */
  readonly menuWithout: (subject: KeySubject, shown: readonly string[]) => readonly MenuItem[];
  /** Handles F2 and Delete on a row of a table. */
  readonly onKeydown: (event: KeyboardEvent, subject: KeySubject) => void;
  /** The actions on all keys. */
  readonly ofAll: Actions<KeySubject>;
}

/** The actions on a key or a folder, wherever it is shown. */
export function useKeyActions(abilities: KeyAbilities = {}): KeyActions {
  const keys = useKeys();
  const shown = useConnection();
  const delimiters = () => keys.view?.delimiters.value ?? [];

  /** An action that exists only where its ability is available. */
  const where = (
    run: ((subject: KeySubject) => void) | undefined,
    action: Omit<KeyAction, 'run'>,
  ): readonly KeyAction[] => (run ? [{ ...action, run }] : []);

  /** Starts a watch and shows it. */
  async function watch(subject: KeySubject): Promise<void> {
    const connection = keys.connection && presentOf(keys.connection);
    if (!connection) return;
    const range = { kind: isFolder(subject) ? ('prefix' as const) : ('key' as const), key: subject.path };
    try {
      const started = await engine.watch.start({ connection, range, from: null });
      openPlace({ area: 'watch', connection, parts: { watch: started.watch } });
    } catch (error) {
      announceFailure(error);
    }
  }

  /** Reads a key, and opens the dialog for what it has now. */
  async function ask(key: Uint8Array, question: (now: KeyValue) => Question): Promise<void> {
    const connection = keys.connection;
    if (!connection) return;
    try {
      const { current } = await engine.keys.get({ connection, key, revision: null });
      if (!isSameConnection(connection, keys.connection)) return;
      if (current) keys.asking = question(current);
      else showToast({ tone: 'warn', title: t('keys.key.isGone') });
    } catch (error) {
      announceFailure(error);
    }
  }

  const folderSource = (prefix: Uint8Array): ConnectionSource | null =>
    keys.connection && { kind: 'connection', connection: keys.connection, prefix };

  function askMove(subject: KeySubject): void {
    const folder = folderSource(subject.path);
    const selection: Selection = { kind: 'listed', keys: [subject.path], folders: [] };
    if (isFolder(subject)) keys.openDialog(MoveKeys, { of: 'folder', source: folder });
    else keys.openDialog(MoveKeys, { of: 'key', source: { ...folder, selection } });
  }

  const all: readonly KeyAction[] = [
    ...where(abilities.edit, {
      id: 'edit',
      section: 'open',
      title: () => t('keys.key.edit'),
      icon: Pencil,
      shortcut: 'F4',
      writes: true,
      needs: onKey,
      applies: isKey,
    }),
    {
      id: 'move',
      section: 'open',
      title: () => t('selection.move.action'),
      command: () => t('selection.move.command'),
      icon: TextCursorInput,
      shortcut: 'F2',
      writes: true,
      needs: (subject) => (isFolder(subject) ? inFolder(subject) : onKey(subject)),
      disabledReason: (subject) => (subject.exists || isFolder(subject) ? null : t('keys.key.isGone')),
      run: askMove,
    },
    {
      id: 'new',
      section: 'new',
      title: (subject) => t(isFolder(subject) ? 'keys.key.newInside' : 'keys.key.newBeside'),
      command: () => t('keys.command.newKey'),
      icon: Plus,
      writes: true,
      needs: (subject) => toWriteIn(isFolder(subject) ? subject.path : undefined),
      run: ({ path }) =>
        (keys.asking = { about: 'create', prefix: prefixOf(path, delimiters()), copied: null }),
    },
    {
      id: 'duplicate',
      section: 'new',
      title: () => t('keys.key.duplicate'),
      command: () => t('keys.command.duplicate'),
      icon: CopyPlus,
      writes: true,
      needs: () => toWriteIn(),
      applies: isKey,
      disabledReason: ({ exists }) => (exists ? null : t('keys.key.isGone')),
      run: ({ path }) =>
        void ask(path, (copied) => ({ about: 'create', prefix: prefixOf(path, delimiters()), copied })),
    },
    // These two may write to another connection, so a read-only one offers them. The engine refuses a read-only target.
    {
      id: 'duplicateFolder',
      section: 'new',
      title: () => t('contents.duplicate.action'),
      command: () => t('contents.duplicate.command'),
      icon: CopyPlus,
      applies: isFolder,
      run: ({ path }) => keys.openDialog(CopyKeys, { source: folderSource(path) }),
    },
    {
      id: 'copyTo',
      section: 'new',
      title: () => t('contents.copyTo.action'),
      command: () => t('contents.copyTo.command'),
      icon: FileOutput,
      applies: isKey,
      disabledReason: ({ exists }) => (exists ? null : t('keys.key.isGone')),
      run: ({ path }) => void ask(path, (key) => ({ about: 'copyValue', key })),
    },
    {
      id: 'watch',
      section: 'open',
      title: (subject) => t(isFolder(subject) ? 'keys.folder.watch' : 'keys.key.watch'),
      icon: Eye,
      applies: () => !shown.snapshot,
      run: (subject) => void watch(subject),
    },
    {
      id: 'lease',
      section: 'open',
      title: () => t('keys.key.changeLease'),
      command: () => t('keys.command.changeLease'),
      icon: Timer,
      writes: true,
      needs: onKey,
      applies: isKey,
      disabledReason: ({ path, exists }) => {
        if (!exists) return t('keys.key.isGone');
        const edited = keys.connection && keys.draftOf(keys.connection, path);
        return edited ? t('keys.key.isEdited') : null;
      },
      run: ({ path }) => void ask(path, (key) => ({ about: 'changeLease', key })),
    },
    {
      id: 'subtree',
      section: 'open',
      title: () => t('subtree.open'),
      command: () => t('subtree.command'),
      icon: Pencil,
      writes: true,
      needs: inFolder,
      applies: isFolder,
      run: ({ path }) => (keys.asking = { about: 'subtree', prefix: path }),
    },
    {
      id: 'schemas',
      section: 'open',
      title: () => t('schemas.open'),
      icon: FileCode,
      applies: isFolder,
      run: ({ path }) => (keys.asking = { about: 'schemas', path: prefixOf(path, delimiters()) }),
    },
    {
      id: 'copyKey',
      section: 'copy',
      title: () => t('keys.key.copyKey'),
      icon: Copy,
      applies: isKey,
      run: ({ path }) => void copyKey(path),
    },
    ...keyForm.options.map((form): KeyAction => ({
      id: form,
      section: 'copy',
      title: () => t('contents.copyAs.action', { form: t(`contents.copyAs.form.${form}`) }),
      command: () => t('contents.copyAs.command', { form: t(`contents.copyAs.form.${form}`) }),
      icon: Copy,
      applies: isKey,
      disabledReason: ({ exists }) => (exists ? null : t('keys.key.isGone')),
      run: ({ path }) =>
        void (keys.connection && copyKeyAs(form, keys.connection, path).catch(announceFailure)),
    })),
    {
      id: 'copyPrefix',
      section: 'copy',
      title: () => t('keys.folder.copy'),
      icon: Copy,
      applies: ({ kind }) => kind === 'folder',
      run: ({ path }) => void copyPrefix(path),
    },
    ...useSnapshotKeyActions(),
    ...useHistoryActions(),
    ...useFileActions(),
    ...useCompareActions(),
    ...useTxnActions(),
    ...useKeyAccessActions(),
    ...useFindActions(),
    ...where(abilities.reveal, {
      id: 'reveal',
      section: 'find',
      title: () => t('search.reveal'),
      icon: Crosshair,
    }),
    ...where(abilities.expandAll, {
      id: 'expandAll',
      section: 'folder',
      title: () => t('keys.folder.expand'),
      icon: ChevronsUpDown,
      applies: isFolder,
    }),
    ...where(abilities.collapseAll, {
      id: 'collapseAll',
      section: 'folder',
      title: () => t('keys.folder.collapse'),
      icon: ChevronsDownUp,
      applies: isFolder,
    }),
    ...where(abilities.reload, {
      id: 'reload',
      section: 'reload',
      title: () => t('keys.key.reload'),
      icon: RefreshCw,
      applies: isKey,
    }),
    {
      id: 'remove',
      section: 'remove',
      title: () => t('keys.key.remove'),
      command: () => t('keys.command.remove'),
      icon: Trash2,
      writes: true,
      needs: onKey,
      destroys: true,
      applies: isKey,
      disabledReason: ({ exists }) => (exists ? null : t('keys.key.isGone')),
      run: ({ path }) => (keys.asking = { about: 'removeKey', key: path }),
    },
    {
      id: 'removeFolder',
      section: 'remove',
      title: () => t('keys.key.removeFolder'),
      command: () => t('keys.command.removeFolder'),
      icon: FolderX,
      writes: true,
      needs: inFolder,
      destroys: true,
      applies: isFolder,
      run: ({ path }) => (keys.asking = { about: 'removeFolder', prefix: path }),
    },
  ];
  const ordered = SECTIONS.flatMap((name) => all.filter(({ section }) => section === name));
  const guarded = ordered.map((action) => ({
    ...action,
    disabledReason: (subject: KeySubject) =>
      (subject.exists ? tooLong(subject.path)?.title : null) ?? action.disabledReason?.(subject) ?? null,
  }));
  const actions = useActions('keys', guarded);
  const ids = all.map(({ id }) => id);
  return {
    ...actions,
    menuWithout: (subject, shown) =>
      actions.menu(
        subject,
        ids.filter((id) => !shown.includes(id)),
      ),
    onKeydown(event, subject) {
      if (event.key !== 'F2' && event.key !== 'Delete') return;
      event.preventDefault();
      const removal = isKey(subject) ? 'remove' : 'removeFolder';
      actions.run(event.key === 'F2' ? 'move' : removal, subject);
    },
    ofAll: useActions(
      'keys',
      ordered.flatMap(({ forAll, ...action }) =>
        forAll === undefined ? [] : [{ ...action, title: forAll, command: forAll }],
      ),
    ),
  };
}
