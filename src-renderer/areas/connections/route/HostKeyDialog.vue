<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import type { UnknownHostKey } from './route-failures';

/** Asks whether to trust an SSH host's key. The focus starts on Cancel, so that a stray Enter trusts nothing. */
const { hostKey } = defineProps<{ hostKey: UnknownHostKey }>();
const emit = defineEmits<{ trusted: []; close: [] }>();

const isBusy = ref(false);
const failed = shallowRef<{ readonly error: unknown } | null>(null);

/** Prints the fingerprint on the host itself. */
const command = computed(() => {
  const type = /ed25519|ecdsa|rsa/.exec(hostKey.keyType)?.[0] ?? 'ed25519';
  return `ssh-keygen -lf /etc/ssh/ssh_host_${type}_key.pub`;
});

async function trust(): Promise<void> {
  isBusy.value = true;
  try {
    await engine.routes.trustHostKey(hostKey);
    emit('trusted');
    emit('close');
  } catch (error) {
    failed.value = { error };
  } finally {
    isBusy.value = false;
  }
}
</script>

<template>
  <UiDialog
    open
    :title="t('routes.hostKey.title', { host: hostKey.host })"
    :description="t('routes.hostKey.text')"
    @update:open="emit('close')"
  >
    <dl class="rounded-md border border-line bg-sunken px-3 py-2">
      <dt class="text-sm text-ink-muted">{{ t('routes.hostKey.fingerprint', { type: hostKey.keyType }) }}</dt>
      <dd class="font-mono text-sm break-all select-text">{{ hostKey.fingerprint }}</dd>
    </dl>
    <p class="mt-3 text-sm text-ink-muted">{{ t('routes.hostKey.compare') }}</p>
    <p class="mt-1 font-mono text-xs select-text">{{ command }}</p>
    <UiFailure v-if="failed" class="mt-3" :error="failed.error" />
    <template #footer>
      <UiButton @click="emit('close')">{{ t('connections.form.cancel') }}</UiButton>
      <UiButton variant="primary" :busy="isBusy" @click="trust">{{ t('routes.hostKey.trust') }}</UiButton>
    </template>
  </UiDialog>
</template>
