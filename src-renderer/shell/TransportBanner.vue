<script setup lang="ts">
import { RotateCw, Unplug } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { failureText } from '../i18n/failure-text';
import { following } from '../i18n/list';
import { t } from '../i18n/text';
import { engineInfo, isTransportSlow, transportState, transportTrouble, retryTransport } from '../rpc/engine';
import UiButton from '../ui/buttons/UiButton.vue';

/**
 * Says that the engine answers late or not at all, lost its data folder, or is of another version than this page, with the button
 * that helps.
 */
const pageVersion = ref<string | null>(null);
watch(engineInfo, (info) => (pageVersion.value ??= info?.version ?? null), { immediate: true });

const words = computed(() => {
  if (transportState.value === 'lost') {
    return transportTrouble.value === 'unauthorized'
      ? { kind: 'final', what: t('shell.link.unauthorized'), next: t('shell.link.unauthorizedNext') }
      : { kind: 'lost', what: t('shell.link.lost'), next: lostNext() };
  }
  const version = engineInfo.value?.version ?? null;
  const problem = engineInfo.value?.folderProblem ?? null;
  if (problem !== null) return { kind: 'gone', ...failureText(problem) };
  if (version !== null && version !== pageVersion.value)
    return { kind: 'old', what: t('shell.link.old', { version }), next: t('shell.link.oldNext') };
  return isTransportSlow.value
    ? { kind: 'slow', what: t('shell.link.slow'), next: t('shell.link.slowNext') }
    : null;
});
/** Whether the trouble may end by itself. */
const isPassing = computed(() => words.value?.kind === 'lost' || words.value?.kind === 'slow');

/** A window of the desktop app has no address. */
function lostNext(): string {
  return engineInfo.value?.host === 'serve' ? t('shell.link.lostNextServed') : t('shell.link.lostNext');
}

function reload(): void {
  location.reload();
}
</script>

<template>
  <div role="alert" class="shrink-0">
    <p
      v-if="words"
      class="flex min-h-7 items-center gap-2 border-b px-3 py-1 text-sm"
      :class="isPassing ? 'border-warn/35 bg-warn/10' : 'border-danger/35 bg-danger/10'"
    >
      <RotateCw v-if="isPassing" class="size-3.5 shrink-0 animate-spin text-warn" aria-hidden="true" />
      <Unplug v-else class="size-3.5 shrink-0 text-danger" aria-hidden="true" />
      <span
        ><strong class="font-medium">{{ words.what }}</strong
        >{{ following(words.next) }}</span
      >
      <UiButton v-if="words.kind === 'old'" size="sm" class="ml-auto" @click="reload">
        {{ t('shell.broken.reload') }}
      </UiButton>
      <UiButton v-else-if="transportState === 'lost'" size="sm" class="ml-auto" @click="retryTransport">{{
        t('shell.link.retry')
      }}</UiButton>
    </p>
  </div>
</template>
