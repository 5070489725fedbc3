<script setup lang="ts">
import { Play } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import { holdsData } from '@shared/local/running';
import { computed } from 'vue';
import { runCommand } from '../actions/commands';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import UiBanner from '../ui/UiBanner.vue';

/** Says that the current local cluster is stopped, in place of what its endpoints do not answer, and starts it. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const isLost = computed(() => !cluster.nodes.some(holdsData));
</script>

<template>
  <UiBanner
    tone="info"
    :title="t('local.stopped.title', { name: cluster.name })"
    :text="t(isLost ? 'local.stopped.dataGone' : 'local.stopped.text')"
  >
    <template #actions>
      <UiButton
        size="sm"
        variant="primary"
        :icon="Play"
        :busy="cluster.busy === 'starting'"
        @click="runCommand('local.start')"
      >
        {{ t('local.header.start') }}
      </UiButton>
    </template>
  </UiBanner>
</template>
