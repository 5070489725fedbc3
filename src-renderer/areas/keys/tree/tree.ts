import type { TreeQuery, TreeRow, TreeSummary } from '@shared/contract/keys';
import { computed, ref, type Ref } from 'vue';
import { type ListArea, type ListWindow, useList } from '../../../rpc/list';
import { useLiveOf } from '../../../rpc/live';
import { engine } from '../../../rpc/engine';
import { randomName } from '../../../rpc/wire';
import { useKeys } from '../view/store';

type Query = Omit<TreeQuery, 'tree' | 'expanded' | 'allExpandedBut'>;

export interface KeyTreeWindow extends ListWindow<TreeRow> {
  /** By which other procedures refer to the tree; null until the engine has it. */
  readonly name: Readonly<Ref<string | null>>;
  readonly summary: Readonly<Ref<TreeSummary | null>>;
  /** Whether the tree shows only search matches. */
  readonly filtered: Readonly<Ref<boolean>>;
  toggle(path: Uint8Array, expanded: boolean): Promise<void>;
  /** Expands all folders, or those below a path; returns how many were left collapsed. */
  expandAll(path: Uint8Array | null): Promise<number>;
  collapseAll(path: Uint8Array | null): Promise<void>;
  /** Expands the folders around a path and returns its row; null when the tree does not contain the path. */
  reveal(path: Uint8Array): Promise<number | null>;
}

/**
 * The tree of the current connection, until the effect scope ends. Folders that were expanded before are
 * expanded again.
 */
export function useTree(): KeyTreeWindow {
  const keys = useKeys();
  /** A new name each time it opens, because the engine may not have released the previous tree. */
  const tree = ref<string | null>(null);
  const query = computed<Query | null>(() =>
    keys.connection && keys.view
      ? {
          connection: keys.connection,
          delimiters: keys.view.delimiters.value,
          joinChains: keys.view.joinChains.isOn.value,
          byNumber: keys.view.byNumber.isOn.value,
          filter: keys.view.filter.value,
          ignoreCase: keys.view.ignoresCase.value,
        }
      : null,
  );
  const filtered = computed(() => (query.value?.filter.length ?? 0) > 0);

  const area: ListArea<Query, TreeRow> = {
    open(asked, options) {
      const name = randomName();
      tree.value = name;
      const folders = (asked.filter.length === 0 && keys.view?.folders.query) || { expanded: [] };
      return engine.keys.tree.open({ ...asked, ...folders, tree: name }, options);
    },
    rows: (input, options) => engine.keys.tree.rows(input, options),
  };
  const list = useList(area, () => query.value);
  const summary = useLiveOf(
    () => tree.value,
    (name, signal) => engine.keys.tree.summary({ tree: name }, { signal }),
  );

  async function ofTree<T>(ask: (name: string) => Promise<T>, otherwise: T): Promise<T> {
    return tree.value === null ? otherwise : ask(tree.value);
  }

  /** What the user expanded; a search shows all folders open and forgets what is closed in it. */
  const folders = () => (filtered.value ? null : (keys.view?.folders ?? null));

  return {
    ...list,
    name: computed(() => (list.version.value > 0 ? tree.value : null)),
    summary: summary.state,
    filtered,
    toggle(path, expanded) {
      folders()?.set(path, expanded);
      return ofTree((name) => engine.keys.tree.toggle({ tree: name, path, expanded }), undefined);
    },
    async expandAll(path) {
      const remembered = folders();
      const none = { left: 0, opened: [] };
      const { left, opened } = await ofTree((name) => engine.keys.tree.expandAll({ tree: name, path }), none);
      remembered?.expandAll(path, opened);
      return left;
    },
    collapseAll(path) {
      folders()?.collapseAll(path);
      return ofTree((name) => engine.keys.tree.collapseAll({ tree: name, path }), undefined);
    },
    reveal: async (path) =>
      (await ofTree((name) => engine.keys.tree.reveal({ tree: name, path }), null))?.row ?? null,
  };
}
