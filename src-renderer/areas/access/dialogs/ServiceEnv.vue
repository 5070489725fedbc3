<script setup lang="ts">
import { Copy, Eye } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MASK } from '@shared/values/secrets';
import { computed, ref } from 'vue';
import { useConnection } from '../../../connection/current';
import { hopsOf } from '../../../connection/route-addresses';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiToggle from '../../../ui/buttons/UiToggle.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { copyAnnounced } from '../../../words/announce';

/** The .env of a new service. This is the only time its password can be seen. */
const { connection, user, env, password } = defineProps<{
  connection: ConnectionRef;
  user: string;
  env: string;
  password: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const isShown = ref(false);
const text = computed(() => (isShown.value ? env : env.replace(password, MASK)));
const all = useConnection();
/** What Quorate uses to reach the cluster, and the lines cannot give. */
const notes = computed(() => {
  const shown = all.find(connection);
  if (shown?.kind === 'local')
    return shown.cluster.security === 'mutual-tls' ? [t('access.service.needsCertificate')] : [];
  if (shown?.kind !== 'remote') return [];
  const { tls, route } = shown.remote;
  const hop = hopsOf(route).at(-1);
  return [
    ...(tls.certificate || tls.preset ? [t('access.service.needsCertificate')] : []),
    ...(hop ? [t('access.service.behindRoute', { hop })] : []),
  ];
});
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('access.service.done', { user })"
    :description="t('access.service.doneText')"
  >
    <pre
      class="rounded-md border border-line bg-canvas p-2 font-mono text-xs wrap-anywhere whitespace-pre-wrap select-text"
      >{{ text }}</pre>
    <p v-for="note in notes" :key="note" class="text-ink-muted">{{ note }}</p>
    <template #footer>
      <UiButton :icon="Copy" @click="copyAnnounced(env, t('access.service.copied'))">{{
        t('access.service.copy')
      }}</UiButton>
      <UiToggle
        v-model="isShown"
        class="mr-auto"
        :icon="Eye"
        :label="t('access.service.show')"
        :hint="t('access.service.showHint')"
      />
      <UiButton variant="primary" @click="open = false">{{ t('access.done') }}</UiButton>
    </template>
  </UiDialog>
</template>
