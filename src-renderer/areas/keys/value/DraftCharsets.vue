<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import type { MenuItem } from '../../../ui/overlays/menu';
import { charsetsOf, type Draft, inCharset } from '../drafts/drafts';
import ShowAsMenu from './ShowAsMenu.vue';

/** "Show as" for unsaved bytes that are not UTF-8, such as a loaded file. For any other edit, it shows its slot. */
const { draft } = defineProps<{ draft: Draft | null }>();
const emit = defineEmits<{ change: [draft: Draft] }>();

const items = computed(() =>
  draft
    ? charsetsOf(draft).map((id): MenuItem => ({
        kind: 'check',
        id,
        label: t(`values.formats.${id}`),
        checked: draft.charset === id,
        run: () => emit('change', inCharset(draft, id)),
      }))
    : [],
);
</script>

<template>
  <ShowAsMenu v-if="items.length > 0" :items="items" />
  <slot v-else />
</template>
