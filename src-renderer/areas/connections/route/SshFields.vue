<script setup lang="ts">
import { Plus, X } from '@lucide/vue';
import { type ConfiguredHost, MAX_JUMP_HOSTS } from '@shared/contract/routes';
import { onMounted, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { emptyHost, type HostForm, type RouteField, type RouteForm } from './route-form';
import SshHostFields from './SshHostFields.vue';

/** The SSH host of a route, below the jump hosts that lead to it. Slot: more controls beside "Add jump host". */
const { route, saved, errors } = defineProps<{
  route: RouteForm;
  saved: ReadonlySet<string>;
  errors: Readonly<Partial<Record<RouteField, string>>>;
}>();
const emit = defineEmits<{ change: [part: Partial<RouteForm>] }>();

const configured = shallowRef<readonly ConfiguredHost[]>([]);
onMounted(async () => {
  try {
    configured.value = await engine.routes.sshHosts({});
  } catch {
    // They are only suggestions. "Test" reports what is wrong with the file.
  }
});

function changeServer(server: HostForm): void {
  // The user has agreed to sudo on one host, and not on the next.
  const isSame = server.address === route.server.address;
  emit('change', isSame ? { server } : { server, sudoAgreed: false });
}
</script>

<template>
  <template v-if="route.kind === 'ssh'">
    <div v-for="(jump, at) in route.jumps" :key="at" class="relative">
      <SshHostFields
        :label="t('routes.ssh.jump', { n: at + 1 })"
        :place="`jump${at}`"
        :by-system="false"
        :configured="configured"
        :saved="saved"
        :errors="errors"
        :model-value="jump"
        @update:model-value="(host) => emit('change', { jumps: route.jumps.with(at, host) })"
      />
      <UiIconButton
        class="absolute -top-1 right-0"
        size="sm"
        :icon="X"
        :label="t('routes.ssh.removeJump', { n: at + 1 })"
        @click="emit('change', { jumps: route.jumps.toSpliced(at, 1) })"
      />
    </div>
  </template>
  <SshHostFields
    :label="t('routes.ssh.host')"
    place="server"
    :by-system="route.kind === 'system-ssh'"
    :configured="configured"
    :saved="saved"
    :errors="errors"
    :model-value="route.server"
    @update:model-value="changeServer"
  />
  <div class="-my-1 flex items-center gap-3 empty:hidden">
    <UiButton
      v-if="route.kind === 'ssh' && route.jumps.length < MAX_JUMP_HOSTS"
      class="-ml-1.5"
      size="sm"
      variant="ghost"
      :icon="Plus"
      @click="emit('change', { jumps: [...route.jumps, emptyHost] })"
    >
      {{ t('routes.ssh.addJump') }}
    </UiButton>
    <slot />
  </div>
</template>
