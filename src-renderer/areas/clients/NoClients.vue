<script setup lang="ts">
import { Cable } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { computed } from 'vue';
import { runCommand } from '../../actions/commands';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import CopyableText from '../../words/CopyableText.vue';

/** Tells how to connect a program. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const endpoints = computed(() =>
  withoutRemoved(cluster.nodes)
    .map(({ clientUrl }) => clientUrl)
    .join(','),
);
</script>

<template>
  <UiEmpty
    class="min-h-fit"
    :icon="Cable"
    :title="t('clients.empty.none')"
    :text="t('clients.empty.noneText')"
  >
    <CopyableText class="max-w-full text-left" :text="endpoints" :what="t('clients.empty.endpoints')" />
    <p class="text-ink-muted">{{ t('clients.empty.tryIt') }}</p>
    <CopyableText text="etcdctl watch --prefix /" :what="t('clients.empty.command')" />
    <template #actions>
      <UiButton variant="primary" @click="runCommand('snippets.connect')">{{
        t('clients.empty.connect')
      }}</UiButton>
      <UiButton @click="runCommand('dock.terminal')">{{ t('clients.empty.terminal') }}</UiButton>
    </template>
  </UiEmpty>
</template>
