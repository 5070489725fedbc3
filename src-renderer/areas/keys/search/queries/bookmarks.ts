import { Star, TextSearch } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { Bookmark } from '@shared/contract/search';
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { usePast } from '../../view/past';
import type { KeyAction, KeySubject } from '../../view/subject';
import { useConnection } from '../../../../connection/current';
import { t } from '../../../../i18n/text';
import { engine } from '../../../../rpc/engine';
import { useLiveOf } from '../../../../rpc/live';
import { announceFailure } from '../../../../words/announce';
import { useSearches } from './search';

/** The bookmarks and saved searches of the shown connection, the same in every window. */
export const useBookmarks = defineStore('keys.bookmarks', () => {
  const current = useConnection();
  const { state } = useLiveOf(
    () => current.ref,
    (connection, signal) => engine.keys.search.bookmarks.watch({ connection }, { signal }),
  );
  const all = computed(() => state.value?.bookmarks ?? []);
  const has = ({ kind, name }: Pick<Bookmark, 'kind' | 'name'>) =>
    all.value.some((each) => each.kind === kind && each.name === name);

  function toggle(bookmark: Bookmark): void {
    const change = engine.keys.search.bookmarks[has(bookmark) ? 'remove' : 'add'];
    if (current.ref) change({ connection: current.ref, bookmark }).catch(announceFailure);
  }
  return { all, problem: computed(() => state.value?.problem ?? null), has, toggle };
});

/** The actions that bookmark a key or a folder, and search in a folder. */
export function useFindActions(): readonly KeyAction[] {
  const [past, bookmarks, searches] = [usePast(), useBookmarks(), useSearches()];
  const markOf = ({ kind, path }: KeySubject): Bookmark => ({
    kind: kind === 'folder' ? kind : 'key',
    name: toText(path),
  });
  return [
    {
      id: 'bookmark',
      section: 'find',
      title: (subject) =>
        t(bookmarks.has(markOf(subject)) ? 'search.bookmarks.remove' : 'search.bookmarks.add'),
      command: () => t('search.bookmarks.command'),
      icon: Star,
      run: (subject) => bookmarks.toggle(markOf(subject)),
    },
    {
      id: 'findInFolder',
      section: 'find',
      title: () => t('search.inFolder'),
      icon: TextSearch,
      applies: ({ kind }) => kind !== 'key',
      run: ({ path }) => past.connection && searches.of(past.connection).open({ scope: toText(path) }),
    },
  ];
}
