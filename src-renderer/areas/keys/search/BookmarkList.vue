<script setup lang="ts">
import { Folder, KeyRound, TextSearch, X } from '@lucide/vue';
import { fromText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Bookmark } from '@shared/contract/search';
import { ref } from 'vue';
import { registerCommands, runCommand } from '../../../actions/commands';
import { t } from '../../../i18n/text';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiDisclosure from '../../../ui/UiDisclosure.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useBookmarks } from './queries/bookmarks';
import { formOf, useSearches } from './queries/search';
import type { Selection } from '../view/tabs';
import BookmarkLife from './BookmarkLife.vue';

/** The bookmarked keys and folders, and the saved searches. Not there while there are none. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ open: [selection: Selection] }>();
const bookmarks = useBookmarks();
const search = useSearches().of(connection);
const isOpen = ref(true);
const icons = { key: KeyRound, folder: Folder, search: TextSearch } as const;

function open(bookmark: Bookmark): void {
  if (bookmark.kind === 'search') {
    search.open(formOf(bookmark.query));
    search.run();
    return;
  }
  const path = fromText(bookmark.name);
  if (path.ok) emit('open', { kind: bookmark.kind, path: path.bytes });
}
function remove(bookmark: Bookmark): void {
  bookmarks.toggle(bookmark);
  runCommand('keys.tree');
}

registerCommands(() =>
  bookmarks.all
    .filter(({ kind }) => kind === 'search')
    .map((bookmark) => ({
      id: `keys.saved.${bookmark.name}`,
      group: t('keys.command.group'),
      title: t('search.bookmarks.run', { name: bookmark.name }),
      searchOnly: true,
      run: () => open(bookmark),
    })),
);
</script>

<template>
  <div
    v-if="bookmarks.all.length > 0 || bookmarks.problem"
    class="max-h-[35%] shrink-0 overflow-y-auto border-t border-line py-1 pr-1.5 pl-3"
  >
    <UiDisclosure v-model:open="isOpen" :label="t('search.bookmarks.title')">
      <UiFailure v-if="bookmarks.problem" class="mb-2" :error="bookmarks.problem" />
      <ul class="-mt-1.5 -ml-1" :aria-label="t('search.bookmarks.title')">
        <li
          v-for="each in bookmarks.all"
          :key="`${each.kind} ${each.name}`"
          class="flex items-center gap-1 text-xs"
        >
          <button
            type="button"
            class="flex h-6 min-w-0 flex-1 items-center gap-1.5 rounded-sm px-1 hover:bg-hover"
            :data-hint="each.name"
            @click="open(each)"
          >
            <component :is="icons[each.kind]" class="size-3.5 shrink-0 text-ink-faint" aria-hidden="true" />
            <span v-if="each.kind === 'search'" class="truncate text-sm">{{ each.name }}</span>
            <span v-else class="truncate font-mono" dir="rtl"
              ><bdi dir="ltr">{{ each.name }}</bdi></span
            >
          </button>
          <BookmarkLife v-if="each.kind === 'key'" :connection="connection" :name="each.name" />
          <UiIconButton
            :icon="X"
            size="sm"
            :label="t('search.bookmarks.removeThis', { name: each.name })"
            @click="remove(each)"
          />
        </li>
      </ul>
    </UiDisclosure>
  </div>
</template>
