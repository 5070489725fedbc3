<script setup lang="ts">
import { Presentation } from '@lucide/vue';
import { computed, watchEffect } from 'vue';
import MembersArea from './areas/members/MembersArea.vue';
import { useConnection } from './connection/current';
import { t } from './i18n/text';
import { engine, transportState } from './rpc/engine';
import { useLive } from './rpc/live';
import { useTheme } from './shell/look/theme';
import UiHint from './ui/overlays/UiHint.vue';
import UiEmpty from './ui/UiEmpty.vue';

/** The window behind the audience URL: the cluster that is presented, and nothing else. */
useTheme(() => null);
const connection = useConnection();
const { state: stage } = useLive((signal) => engine.app.stage({}, { signal }));
watchEffect(() => {
  if (stage.value?.cluster) connection.select({ kind: 'local', cluster: stage.value.cluster });
});
/** Why no cluster is shown. Only the engine's answer tells that none is presented. */
const words = computed(() => {
  if (transportState.value === 'lost')
    return { title: t('members.stage.lost'), text: t('members.stage.lostText') };
  return stage.value && !stage.value.cluster
    ? { title: t('members.stage.waiting'), text: t('members.stage.waitingText') }
    : { title: t('members.stage.loading') };
});
</script>

<template>
  <main class="h-full">
    <h1 class="sr-only">{{ t('members.stage.audience') }}</h1>
    <MembersArea
      v-if="transportState !== 'lost' && connection.cluster && connection.cluster.id === stage?.cluster"
    />
    <UiEmpty v-else :icon="Presentation" v-bind="words" />
    <UiHint />
  </main>
</template>
