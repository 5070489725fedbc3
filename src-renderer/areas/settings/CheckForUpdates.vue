<script setup lang="ts">
import { onUnmounted, useTemplateRef, watchPostEffect } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { checkForUpdates, updateCheck as check } from './updates';

const root = useTemplateRef<HTMLElement>('root');

// This is the end of a long page, and the palette opens that page at its top.
watchPostEffect(() => {
  if (check.value) root.value?.scrollIntoView({ block: 'nearest' });
});
onUnmounted(() => (check.value = null));
</script>

<template>
  <div ref="root" class="flex scroll-mb-10 flex-col gap-3">
    <UiButton class="self-start" :busy="check?.kind === 'checking'" @click="checkForUpdates">
      {{ t('settings.updates.check') }}
    </UiButton>
    <UiFailure v-if="check?.kind === 'failed'" :error="check.error" />
    <UiBanner
      v-else-if="check?.kind === 'newer'"
      tone="info"
      :title="t('settings.updates.newer', { version: check.version })"
    >
      <a
        :href="check.url"
        target="_blank"
        rel="noopener noreferrer"
        class="rounded-sm text-accent underline decoration-accent/40 underline-offset-2 hover:decoration-accent"
        >{{ t('settings.updates.open') }}</a
      >
    </UiBanner>
    <UiBanner
      v-else-if="check && check.kind !== 'checking'"
      :tone="check.kind === 'upToDate' ? 'ok' : 'info'"
      :title="t(`settings.updates.results.${check.kind}`)"
    />
  </div>
</template>
