<script setup lang="ts">
import { RotateCw } from '@lucide/vue';
import { onErrorCaptured, shallowRef } from 'vue';
import { t } from '../i18n/text';
import { transportState } from '../rpc/engine';
import UiButton from '../ui/buttons/UiButton.vue';
import UiFailure from '../ui/UiFailure.vue';
import { breaksView } from './breaks-view';
import { reportUnexpected } from './unexpected';

/** Keeps a bug in one part of the window from taking the rest with it: says what happened, in that part's place. */
const broken = shallowRef<{ readonly error: unknown } | null>(null);

onErrorCaptured((error, _instance, info) => {
  if (breaksView(info)) broken.value = { error };
  else reportUnexpected(error);
  return false;
});

function reload(): void {
  window.location.reload();
}
</script>

<template>
  <div
    v-if="broken"
    class="mx-auto flex h-full max-w-[720px] flex-col justify-center gap-3 overflow-auto p-6"
  >
    <h2 class="text-lg font-semibold">{{ t('shell.broken.title') }}</h2>
    <UiFailure :error="broken.error">
      <template #actions>
        <UiButton size="sm" @click="broken = null">{{ t('shell.broken.again') }}</UiButton>
        <!-- Without the engine, a reload loses the window, or loads the page of whoever has its address now. -->
        <UiButton v-if="transportState !== 'lost'" size="sm" :icon="RotateCw" @click="reload">{{
          t('shell.broken.reload')
        }}</UiButton>
      </template>
    </UiFailure>
  </div>
  <slot v-else />
</template>
