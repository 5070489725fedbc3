<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, onScopeDispose, ref, watch } from 'vue';
import { nameOf } from '../../connection/choice';
import { recogniseStore, storeKindOf } from '../../connection/store-kind';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLiveOf } from '../../rpc/live';
import { preferences } from '../../settings/preferences';
import UiButton from '../../ui/buttons/UiButton.vue';

/** Recognises the store, and says what it is until the user dismisses that. Remounted for each connection. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ dismissed: [] }>();
const kind = computed(() => storeKindOf(connection));

/** While keys come and go, the store is looked at again after this long. Milliseconds. */
const AGAIN_MS = 3000;
const { state } = useLiveOf(
  () => connection,
  (to, signal) => engine.keys.status({ connection: to }, { signal }),
);
let again: ReturnType<typeof setTimeout> | undefined;
function look(): void {
  again = undefined;
  void recogniseStore(connection);
}
watch(
  () => (state.value?.revision ? state.value.keys : null),
  (now, before) => {
    if (now !== null) again ??= setTimeout(look, before === null ? 0 : AGAIN_MS);
  },
);
onScopeDispose(() => clearTimeout(again));

const stored = `quorate.keys.store ${nameOf(connection)}`;
const dismissed = ref(preferences.get(stored));
function dismiss(): void {
  dismissed.value = kind.value;
  preferences.set(stored, kind.value);
  emit('dismissed');
}
</script>

<template>
  <div aria-live="polite">
    <div
      v-if="kind !== 'other' && kind !== dismissed"
      role="note"
      class="flex items-center gap-2.5 border-t border-warn/35 bg-warn/5 px-3 py-1.5 text-sm"
    >
      <TriangleAlert class="size-4 shrink-0 text-warn" aria-hidden="true" />
      <div class="min-w-0 flex-1 select-text">
        <p class="font-medium">{{ t(`contents.store.${kind}`) }}</p>
        <p class="text-xs text-ink-muted">{{ t(`contents.store.${kind}Text`) }}</p>
      </div>
      <UiButton size="sm" @click="dismiss">{{ t('contents.store.dismiss') }}</UiButton>
    </div>
  </div>
</template>
