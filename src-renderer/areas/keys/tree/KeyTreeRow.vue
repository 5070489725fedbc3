<script setup lang="ts">
import { ChevronRight, Folder, FolderKey, FolderOpen, KeyRound, UsersRound } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { TreeRow } from '@shared/contract/keys';
import { endingOf } from '@shared/delimiters';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import KeyText from '../../../values/KeyText.vue';
import MarkedText from '../../../words/MarkedText.vue';
import { formatNumber } from '../../../words/format';
import { labelOf } from '../view/paths';
import type { RowPermissions } from './permission-marks';
import { shownEnding } from './tree-row';

/** A row of the tree; undefined while it loads. The tree item around it describes it to assistive technology. */
const {
  row,
  preview = '',
  permissions = null,
  open,
  unsaved,
  search,
  ignoreCase,
  delimiters,
} = defineProps<{
  row: TreeRow | undefined;
  /** What it shows of the value. */
  preview?: string;
  permissions?: RowPermissions | null;
  /** Whether it is shown beside the tree. */
  open: boolean;
  /** Whether it has an unsaved edit. */
  unsaved: boolean;
  /** As text. */
  search: string;
  ignoreCase: boolean;
  /** None in a flat list. */
  delimiters: readonly Uint8Array[];
}>();

const INDENT_PX = 14;
/** Deeper levels are not indented further. */
const MAX_DEPTH = 40;

const label = computed(() => (row ? labelOf(row) : ''));
const ending = computed(() => (row ? shownEnding(row, delimiters) : ''));
/** With its delimiter, so that a folder named 4 does not read as a count. */
const parent = computed(() => {
  if (!row?.within) return null;
  const end = endingOf(row.path.subarray(0, row.path.length - row.label.length), delimiters);
  return toText(row.within) + (end ? toText(end) : '');
});
const indent = computed(() => (row ? Math.min(row.depth, MAX_DEPTH) * INDENT_PX : 0));
const icon = computed(() => {
  if (row?.kind === 'both') return FolderKey;
  if (row?.kind === 'folder') return row.expanded ? FolderOpen : Folder;
  return KeyRound;
});
</script>

<template>
  <div class="flex h-full items-center pr-3 pl-1.5 text-sm whitespace-nowrap">
    <template v-if="row">
      <span
        v-if="indent > 0"
        class="guides h-full shrink-0"
        :style="{ width: `${indent}px` }"
        aria-hidden="true"
      ></span>
      <span
        v-if="row.kind !== 'key'"
        data-disclosure
        class="flex size-4 shrink-0 items-center justify-center rounded-sm text-ink-faint hover:bg-line hover:text-ink"
        aria-hidden="true"
      >
        <ChevronRight class="size-3" :class="row.expanded ? 'rotate-90' : ''" />
      </span>
      <span v-else-if="delimiters.length > 0" class="w-4 shrink-0"></span>
      <component
        :is="icon"
        class="mr-1.5 size-3.5 shrink-0"
        :class="row.kind === 'key' ? 'text-ink-faint' : 'text-ink-muted'"
        :stroke-width="1.75"
        aria-hidden="true"
      />
      <span
        class="font-mono text-xs"
        :class="[
          open ? 'font-semibold text-accent' : '',
          row.kind === 'folder' && !open ? 'text-ink-muted' : '',
        ]"
      >
        <span v-if="label === ''" :title="t('keys.tree.emptyHint')">{{ ending }}</span>
        <KeyText v-else v-slot="{ text }" :text="label"
          ><MarkedText :text="text" :search="search" :ignore-case="ignoreCase"
        /></KeyText>
      </span>
      <span v-if="label && ending" class="font-mono text-xs text-ink-faint">{{ ending }}</span>
      <span
        v-if="parent"
        class="ml-2 flex items-center gap-1 rounded-sm border border-line px-1 text-2xs text-ink-muted"
        :data-hint="t('keys.tree.within', { folder: parent })"
      >
        <Folder class="size-2.5 shrink-0" aria-hidden="true" />
        <span class="max-w-40 truncate">{{ parent }}</span>
      </span>
      <span v-if="row.kind !== 'key'" class="ml-2 text-2xs text-ink-faint">{{
        formatNumber(row.count)
      }}</span>
      <span
        v-if="permissions"
        class="ml-2 flex shrink-0 items-center gap-1 rounded-sm border border-line px-1 text-2xs text-ink-muted"
        :data-hint="permissions.text"
        title=""
      >
        <UsersRound class="size-2.5 shrink-0" aria-hidden="true" />
        <span class="max-w-28 truncate">{{ permissions.label }}</span>
      </span>
      <span
        v-if="unsaved"
        class="ml-2 size-1.5 shrink-0 rounded-full bg-warn"
        :title="t('keys.tree.unsaved')"
      ></span>
      <!-- Takes only the room that is left, and is no part of the row's text. -->
      <span
        v-if="preview"
        class="ml-2.5 w-0 flex-1 truncate text-xs text-ink-muted after:content-[attr(data-preview)]"
        :data-preview="preview"
        aria-hidden="true"
      ></span>
    </template>
  </div>
</template>

<style scoped>
.guides {
  background: repeating-linear-gradient(
    to right,
    transparent 0 7px,
    var(--line) 7px 8px,
    transparent 8px 14px
  );
}
</style>
