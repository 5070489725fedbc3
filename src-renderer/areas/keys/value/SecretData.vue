<script setup lang="ts">
import { Copy } from '@lucide/vue';
import { secretData } from '@shared/values/secrets';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { textIn } from '../../../values/value-mode';
import { formatBytes, formatNumber, shortened } from '../../../words/format';
import { copyValue } from '../../../values/copy';

/** What the base64 in a Kubernetes Secret says. It stands beside the editor's text, so it never becomes part of a save. */
const { text } = defineProps<{ text: string }>();
const MAX_ENTRIES = 100;
/** Characters that are shown of an entry, and of all entries together. A copy has all. */
const [MAX_LENGTH, TOGETHER] = [4000, 16_000];

function decoded(base64: string, longest: number): { readonly bytes?: Uint8Array; readonly shown: string } {
  try {
    const bytes = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0));
    const whole = textIn(bytes) ?? t('values.secret.binary', { size: formatBytes(bytes.length) });
    return { bytes, shown: shortened(whole, longest) };
  } catch {
    return { shown: t('values.secret.invalid') };
  }
}
const all = computed(() => secretData(text));
const entries = computed(() => {
  const first = all.value.slice(0, MAX_ENTRIES);
  const longest = Math.min(MAX_LENGTH, Math.floor(TOGETHER / first.length));
  return first.map(({ name, base64 }) => ({ name: shortened(name), ...decoded(base64, longest) }));
});
</script>

<template>
  <section
    v-if="all.length > 0"
    tabindex="0"
    class="max-h-[min(8rem,30%)] shrink-0 overflow-y-auto rounded-md border border-line px-2 py-1 text-xs"
    :aria-label="t('values.secret.title')"
  >
    <h3 class="text-ink-muted">{{ t('values.secret.title') }}</h3>
    <dl class="grid grid-cols-[fit-content(40%)_1fr] gap-x-3 font-mono wrap-anywhere select-text">
      <template v-for="({ name, bytes, shown }, index) in entries" :key="index">
        <dt class="py-1 text-ink-muted">{{ name }}</dt>
        <dd class="flex items-start gap-1">
          <span class="py-1 whitespace-pre-wrap">{{ shown }}</span>
          <UiIconButton
            v-if="bytes"
            size="sm"
            :icon="Copy"
            :label="t('values.secret.copy', { name })"
            @click="copyValue(bytes)"
          />
        </dd>
      </template>
    </dl>
    <p v-if="all.length > MAX_ENTRIES" class="text-ink-muted">
      {{ t('values.secret.more', { n: formatNumber(all.length - MAX_ENTRIES) }) }}
    </p>
  </section>
</template>
