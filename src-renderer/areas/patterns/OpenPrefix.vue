<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_PREFIX_LENGTH, site } from '@shared/contract/patterns';
import { patternNames } from '@shared/contract/playground';
import * as v from 'valibot';
import { computed, ref, watch } from 'vue';
import KeyInput from '../../connection/KeyInput.vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiField from '../../ui/form/UiField.vue';
import UiSelect from '../../ui/form/UiSelect.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../ui/overlays/UiDialogCancel.vue';
import { useSites } from './state/sites';

/** Opens a prefix that follows no known convention, or has no keys yet. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const sites = useSites();
const options = computed(() => patternNames.map((value) => ({ value, label: t(`patterns.name.${value}`) })));
const pattern = ref('');
watch(
  () => sites.known.chosen?.pattern ?? 'discovery',
  (shown) => (pattern.value = shown),
  { immediate: true },
);
const isQueue = computed(() => pattern.value === 'election' || pattern.value === 'lock');
const prefix = ref('');
const isBad = ref(false);

function submit(): void {
  const typed = {
    pattern: pattern.value,
    prefix: isQueue.value ? prefix.value.replace(/[^/]$/, '$&/') : prefix.value,
  };
  const read = v.safeParse(site, typed);
  sites.isAsking = isBad.value = !read.success;
  if (read.success) sites.choose(connection, read.output);
}
</script>

<template>
  <UiDialog v-model:open="sites.isAsking" :title="t('patterns.open.title')">
    <form id="open-prefix" class="space-y-3" @submit.prevent="submit">
      <UiField
        v-slot="field"
        :label="t('patterns.open.prefix')"
        :hint="t(isQueue ? 'patterns.open.queueHint' : 'patterns.open.hint')"
        :error="isBad ? t('patterns.open.bad', { max: MAX_PREFIX_LENGTH }) : null"
      >
        <KeyInput v-model="prefix" v-bind="field" :connection="connection" />
      </UiField>
      <UiField v-slot="{ id }" :label="t('patterns.open.pattern')">
        <UiSelect :id="id" v-model="pattern" :options="options" :label="t('patterns.open.pattern')" />
      </UiField>
    </form>
    <template #footer>
      <UiDialogCancel :sent="false" @leave="sites.isAsking = false" />
      <UiButton type="submit" form="open-prefix" variant="primary">{{ t('patterns.open.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
