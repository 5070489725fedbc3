<script setup lang="ts">
import { fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_PATH } from '@shared/contract/keys';
import type { Completions } from '@shared/contract/search';
import { computed, ref, useTemplateRef } from 'vue';
import { t } from '../i18n/text';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';
import UiCombobox from '../ui/form/UiCombobox.vue';
import { formatNumber, shortenedToEnd } from '../words/format';

/**
 * A field for a key or a prefix, as escaped text, that suggests how the path goes on. It asks for nothing until the user
 * types or presses an arrow key. Other attributes are those of `UiCombobox`.
 */
const { connection } = defineProps<{
  /** Whose keys it suggests; null for none. */
  connection: ConnectionRef | null;
}>();
const text = defineModel<string>({ required: true });
const field = useTemplateRef<{ readonly focus: () => void; readonly select: () => void }>('field');

const isAsked = ref(false);
const { state } = useLiveOf(
  () => {
    const typed = isAsked.value && text.value.length < MAX_PATH ? fromText(text.value) : null;
    return connection && typed?.ok ? { connection, typed: typed.bytes } : null;
  },
  (input, signal) => engine.keys.search.complete(input, { signal }),
);
/** Until the next answer comes, what still fits of the last one stays, so that the list does not flicker. */
const known = computed<Completions | null>((last) => (isAsked.value ? (state.value ?? last ?? null) : null));
const options = computed(() =>
  (known.value?.paths ?? [])
    .map(({ path, keys }) => ({
      value: toText(path),
      label: shortenedToEnd(toText(path)),
      hint: keys === null ? undefined : t('search.complete.keys', { n: formatNumber(keys) }, keys),
    }))
    .filter(({ value }) => value !== text.value && value.startsWith(text.value)),
);
defineExpose({ focus: () => field.value?.focus(), select: () => field.value?.select() });
</script>

<template>
  <UiCombobox
    ref="field"
    v-model="text"
    mono
    completes
    :options="options"
    :list-label="t('search.complete.list')"
    :note="known?.more ? t('search.complete.more') : null"
    @search="(typed) => (isAsked = typed !== null)"
    @choose="(path) => (text = path)"
  />
</template>
