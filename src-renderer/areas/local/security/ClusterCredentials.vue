<script setup lang="ts">
import { Copy } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { envText } from '@shared/env-text';
import { identityVariables } from '@shared/contract/identity-variables';
import { MASK } from '@shared/values/secrets';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { announceFailure, copyAnnounced } from '../../../words/announce';

/** What the user's own programs need to connect. The password is fetched only to be copied, and is never shown. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });

const endpoints = computed(() =>
  withoutRemoved(cluster.nodes)
    .map(({ clientUrl }) => clientUrl)
    .join(','),
);
const rows = computed(() => {
  const { tls, user } = cluster;
  const all = [
    ['endpoints', endpoints.value],
    ['ca', tls?.ca],
    ['certificate', tls?.certificate],
    ['key', tls?.key],
    ['user', user],
    ['password', user && MASK],
  ] as const;
  return all.flatMap(([id, text]) => (text ? { id, text, label: t(`security.credentials.${id}`) } : []));
});

async function withPassword(copy: (password: string | null) => Promise<void>): Promise<void> {
  try {
    await copy((await engine.local.password({ cluster: cluster.id })).password);
  } catch (error) {
    announceFailure(error, t('security.credentials.notCopied'));
  }
}

function copyRow({ id, text }: (typeof rows.value)[number]): Promise<void> {
  if (id !== 'password') return copyAnnounced(text, t('ui.copied'));
  return withPassword((password) => copyAnnounced(password ?? '', t('ui.copied')));
}

function copyAll(): Promise<void> {
  return withPassword((password) => {
    const user = cluster.user === null ? null : { name: cluster.user, password };
    const variables = {
      ETCDCTL_ENDPOINTS: endpoints.value,
      ...identityVariables({ tls: cluster.tls, user }),
    };
    return copyAnnounced(envText(variables), t('security.credentials.copiedAll'));
  });
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('security.credentials.title', { name: cluster.name })"
    :description="t('security.credentials.text')"
    size="md"
  >
    <dl class="grid grid-cols-[auto_minmax(0,1fr)] items-center gap-x-4 gap-y-2">
      <template v-for="row in rows" :key="row.id">
        <dt class="text-sm font-medium text-ink-muted">{{ row.label }}</dt>
        <dd class="flex items-center justify-between gap-2">
          <span
            class="font-mono text-sm wrap-anywhere whitespace-pre-line"
            :class="{ 'select-text': row.id !== 'password' }"
            >{{ row.id === 'endpoints' ? row.text.replaceAll(',', '\n') : row.text }}</span
          >
          <UiIconButton
            size="sm"
            :icon="Copy"
            :label="t('security.credentials.copy', { what: row.label })"
            @click="copyRow(row)"
          />
        </dd>
      </template>
    </dl>
    <template #footer>
      <UiButton variant="primary" :icon="Copy" @click="copyAll">{{
        t('security.credentials.copyAll')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
