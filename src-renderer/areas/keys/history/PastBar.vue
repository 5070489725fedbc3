<script setup lang="ts">
import { RotateCcw, Rewind } from '@lucide/vue';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, onMounted, onScopeDispose, ref, useId, watch } from 'vue';
import { registerCommands } from '../../../actions/commands';
import { toWriteIn } from '../../../connection/needs';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { isWhole, numberIn, type TypedNumber } from '../../../ui/form/typed-number';
import UiNumberInput from '../../../ui/form/UiNumberInput.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { usePast } from '../view/past';
import { useKeys } from '../view/store';
import { ALL_KEYS, type KeySubject } from '../view/subject';
import { restoreFrom, restoreTitle } from './revision';

/** Says that the keys below are those of a past revision, and chooses that revision. `connection` is not pinned. */
const { connection, revision } = defineProps<{ connection: ConnectionRef; revision: string }>();
const [keys, past, field] = [useKeys(), usePast(), useId()];
const { state: span, error } = useLiveOf(
  () => connection,
  (to, signal) => engine.history.span({ connection: to }, { signal }),
);
const bounds = computed(() => ({
  min: Number(span.value?.oldest ?? revision),
  max: Number(span.value?.newest ?? revision),
}));
const named = computed(() => ({
  revision: formatNumber(revision),
  oldest: formatNumber(bounds.value.min),
  newest: formatNumber(bounds.value.max),
}));

/** Each revision costs etcd a listing of all keys, so one is shown only when the user rests on it. Milliseconds. */
const REST_MS = 200;
const typed = ref<TypedNumber>(Number(revision));
const isWrong = ref(false);
let resting: ReturnType<typeof setTimeout> | undefined;
function choose(): void {
  clearTimeout(resting);
  const wanted = typed.value;
  isWrong.value = !isWhole(wanted, bounds.value.min, bounds.value.max);
  if (!isWrong.value) resting = setTimeout(() => past.show(connection, String(wanted)), REST_MS);
}
watch(
  () => revision,
  (now) => ([typed.value, isWrong.value] = [Number(now), false]),
);
onScopeDispose(() => clearTimeout(resting));
onMounted(() => document.getElementById(field)?.focus());
const slid = computed({
  get: () => numberIn(typed.value) ?? Number(revision),
  set: (to) => (typed.value = to),
});

const isCompacted = computed(() => Number(revision) < bounds.value.min);
const problem = computed(() => {
  if (isWrong.value) return t('history.past.range', named.value);
  if (isCompacted.value) return t('history.past.compacted', named.value);
  return Number(revision) > bounds.value.max ? t('history.past.future', named.value) : null;
});

const subject = computed((): KeySubject => {
  const open = keys.view?.selection.value;
  return open ? { ...open, exists: true } : ALL_KEYS;
});
const leave = () => past.show(connection, null);
registerCommands(() => [
  { id: 'keys.backToNow', group: t('keys.command.group'), title: t('history.past.backCommand'), run: leave },
]);
</script>

<template>
  <section
    class="flex shrink-0 flex-col gap-1.5 border-b border-warn/40 bg-warn/10 px-3 py-1.5 text-sm"
    :aria-label="t('history.past.label')"
  >
    <div class="flex flex-wrap items-center gap-2">
      <Rewind class="size-4 shrink-0 text-warn" aria-hidden="true" />
      <label :for="field" class="font-medium">{{ t('history.past.title') }}</label>
      <UiNumberInput
        :id="field"
        v-model="typed"
        class="w-28 font-mono"
        v-bind="bounds"
        :invalid="isWrong"
        @change="choose"
      />
      <span class="ml-2 font-mono text-xs text-ink-muted">{{ named.oldest }}</span>
      <input
        v-bind="bounds"
        v-model.number="slid"
        type="range"
        class="min-w-24 flex-1 accent-accent"
        :aria-label="t('history.past.slider')"
        @change="choose"
      />
      <span class="mr-2 font-mono text-xs text-ink-muted">{{ named.newest }}</span>
      <UiButton
        size="sm"
        :icon="RotateCcw"
        :disabled="isCompacted"
        :refusal="writeRefusal(toWriteIn(subject.path))"
        @click="restoreFrom({ ...connection, at: revision }, subject)"
      >
        {{ restoreTitle(subject) }}
      </UiButton>
      <UiButton size="sm" variant="primary" @click="leave">{{ t('history.past.back') }}</UiButton>
    </div>
    <div v-if="problem" class="flex items-center gap-2">
      <p class="text-danger" role="alert">{{ problem }}</p>
      <UiButton v-if="isCompacted" size="sm" @click="past.show(connection, span?.oldest)">
        {{ t('history.past.toOldest') }}
      </UiButton>
    </div>
    <UiFailure v-if="error" :error="error" />
  </section>
</template>
