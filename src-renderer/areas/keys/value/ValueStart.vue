<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ValueStart } from '@shared/contract/values';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiCodeEditor from '../../../ui/UiCodeEditor.vue';
import { showStart } from '../../../values/value-mode';

/** The start of a large value, in the editor's place until the rest arrives. It is inert, so that nobody copies or searches it for the whole. */
const { start, path } = defineProps<{ start: ValueStart; path: Uint8Array }>();
const shown = computed(() => showStart(start, path));
</script>

<template>
  <div class="flex min-h-44 flex-1 flex-col gap-1.5">
    <p class="flex min-h-7 shrink-0 items-center text-sm text-ink-faint" role="status">
      {{ t('values.start.loading') }}
    </p>
    <div class="min-h-0 flex-1" inert>
      <UiCodeEditor
        :model-value="shown.text"
        :language="shown.mode"
        :label="t('values.start.label', { key: toText(path) })"
        readonly
      />
    </div>
  </div>
</template>
