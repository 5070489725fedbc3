<script setup lang="ts">
import { FolderRoot, Lock, LockOpen } from '@lucide/vue';
import type { RemoteConnection } from '@shared/contract/connections';
import { UNLOCK_MINUTES, unlockedAccess } from '@shared/contract/guards';
import { computed, onWatcherCleanup, ref, watch } from 'vue';
import { useLocks } from '../connection/locks';
import { t } from '../i18n/text';
import { engineNow } from '../rpc/engine-clock';
import UiButton from '../ui/buttons/UiButton.vue';

/** A remote connection's namespace and access, and the button that unlocks or locks it. */
const { remote } = defineProps<{ remote: RemoteConnection }>();
const locks = useLocks();
const until = computed(() => locks.unlockedUntil(remote));
const unlockHint = computed(() =>
  t(unlockedAccess(remote.access) === 'confirm' ? 'guards.unlockAsks' : 'guards.unlockWrites'),
);

const now = ref(engineNow());
watch(
  until,
  (end) => {
    if (end === null) return;
    now.value = engineNow();
    const timer = setInterval(() => (now.value = engineNow()), 1000);
    onWatcherCleanup(() => clearInterval(timer));
  },
  { immediate: true },
);
const timeLeft = computed(() => {
  const seconds = Math.max(0, Math.round(((until.value ?? 0) - now.value) / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
});
</script>

<template>
  <div class="flex min-w-0 items-center gap-3 text-sm" role="group" :aria-label="t('guards.title')">
    <p
      v-if="remote.namespace !== ''"
      class="flex max-w-48 min-w-12 items-center gap-1.5"
      :data-hint="t('guards.namespaceHint', { prefix: remote.namespace })"
    >
      <FolderRoot class="size-3.5 shrink-0" aria-hidden="true" />
      <span class="sr-only">{{ t('guards.namespace') }}</span>
      <span class="truncate font-mono text-xs">{{ remote.namespace }}</span>
    </p>
    <p class="flex shrink-0 items-center gap-1.5 font-semibold" role="status">
      <component :is="locks.isLocked(remote) ? Lock : LockOpen" class="size-3.5" aria-hidden="true" />
      {{ t(`guards.access.${locks.accessOf(remote)}`) }}
    </p>
    <p v-if="until !== null" class="shrink-0" role="timer">{{ t('guards.unlocked', { time: timeLeft }) }}</p>
    <!-- One button for both, so that it keeps the focus. -->
    <UiButton
      v-if="remote.access !== 'read-write'"
      size="sm"
      :data-hint="until === null ? unlockHint : undefined"
      @click="until === null ? locks.unlock(remote) : locks.lock(remote)"
    >
      {{ until === null ? t('guards.unlock', { minutes: UNLOCK_MINUTES }) : t('guards.lock') }}
    </UiButton>
  </div>
</template>
