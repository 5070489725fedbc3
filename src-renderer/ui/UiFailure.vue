<script setup lang="ts">
import { Check, Copy } from '@lucide/vue';
import { computed, ref, useSlots } from 'vue';
import { errorDetails, errorText } from '../i18n/failure-text';
import { t } from '../i18n/text';
import { failureOf, TransportLost } from '../rpc/failure';
import { copyText } from './clipboard';
import { remedyFor } from './remedy';
import UiBanner from './UiBanner.vue';
import UiButton from './buttons/UiButton.vue';
import UiDisclosure from './UiDisclosure.vue';

/**
 * Says why something failed and what to do next, for anything thrown or a `FailureValue`. An unexpected error
 * shows its details. Slot `actions`: buttons beside "copy details" and the remedy, if one is known.
 */
const {
  error,
  tone,
  when = null,
} = defineProps<{
  error: unknown;
  tone?: 'warn' | 'danger' | undefined;
  /** When it happened, for a failure that stays on screen after its cause has gone. */
  when?: string | null;
}>();
const slots = useSlots();
const details = computed(() => errorDetails(error));
const expected = computed(() => error instanceof TransportLost || failureOf(error) !== null);
const remedy = computed(() => remedyFor(failureOf(error)));
// An earlier failure may have had a different cause, so it keeps its own text.
const text = computed(() => (when === null ? remedy.value?.cause : undefined) ?? errorText(error));
const copied = ref<'no' | 'yes' | 'refused'>('no');

async function copy(): Promise<void> {
  copied.value = (await copyText(`${text.value.what}\n${details.value}`)) ? 'yes' : 'refused';
}
</script>

<template>
  <UiBanner
    :tone="tone ?? (remedy ? 'warn' : 'danger')"
    :title="when ? t('ui.failedWhen', { when, what: text.what }) : text.what"
    :text="text.next"
  >
    <UiDisclosure v-if="!expected" :label="t('ui.details')" class="mt-1" open>
      <pre
        class="max-h-40 overflow-auto rounded-sm border border-line bg-sunken p-2 font-mono text-xs whitespace-pre-wrap select-text"
        >{{ details }}</pre>
    </UiDisclosure>
    <template #actions>
      <UiButton v-if="remedy" size="sm" @click="remedy.run">{{ remedy.label }}</UiButton>
      <slot name="actions" />
      <UiButton
        :class="remedy || slots['actions'] ? '' : '-ml-2'"
        variant="ghost"
        size="sm"
        :icon="copied === 'yes' ? Check : Copy"
        @click="copy"
      >
        {{
          copied === 'yes' ? t('ui.copied') : copied === 'refused' ? t('ui.copyFailed') : t('ui.copyDetails')
        }}
      </UiButton>
    </template>
  </UiBanner>
</template>
