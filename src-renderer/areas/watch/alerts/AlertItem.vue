<script setup lang="ts">
import { Pencil, Trash2 } from '@lucide/vue';
import type { AlertInfo } from '@shared/contract/watch-rules';
import { computed } from 'vue';
import { binaryText } from '../../../i18n/reason-text';
import { t } from '../../../i18n/text';
import { engineInfo } from '../../../rpc/engine';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { formatDateTime, formatNumber } from '../../../words/format';
import { conditionWords } from '../../../lists/log/condition-form';
import { changeChoiceOf } from '../filter/filter';
import { endedBy, firedBy } from './alerts';

/** An alert: its rule, when it last fired and why, and what became of its command. */
const { alert } = defineProps<{ alert: AlertInfo }>();
const emit = defineEmits<{ edit: []; remove: []; show: [seq: number] }>();

const words = computed(() => {
  const { changes, condition } = alert.rule;
  return [t(`watch.changeKinds.${changeChoiceOf(changes)}`), ...conditionWords(condition)].join(' · ');
});
const counts = computed(() => {
  const { fired, matched, commandsSkipped } = alert;
  const counted = [
    ['fired', fired],
    ['held', matched - fired],
    ['skipped', commandsSkipped],
  ] as const;
  return counted
    .flatMap(([what, n]) => (n > 0 ? [t(`watch.alert.counts.${what}`, { n: formatNumber(n) }, n)] : []))
    .join(' · ');
});
</script>

<template>
  <li
    class="flex flex-col gap-1 border-b border-line pt-1.5 pr-1.5 pb-3 pl-3 text-xs break-words text-ink-muted"
  >
    <div class="flex items-center gap-1">
      <h3 class="min-w-0 flex-1 truncate text-sm font-medium text-ink">{{ alert.rule.name }}</h3>
      <UiIconButton
        :icon="Pencil"
        size="sm"
        :label="t('watch.alert.edit', { name: alert.rule.name })"
        @click="emit('edit')"
      />
      <UiIconButton
        :icon="Trash2"
        size="sm"
        :label="t('watch.alert.remove', { name: alert.rule.name })"
        @click="emit('remove')"
      />
    </div>
    <p>{{ words }}</p>
    <p v-if="alert.rule.command" class="truncate font-mono">{{ alert.rule.command }}</p>
    <p v-if="alert.rule.command && engineInfo?.terminal === false" class="text-warn">
      {{ t('watch.alert.commandOff') }}
    </p>
    <template v-if="alert.last">
      <p class="mt-1 text-ink">{{ t('watch.alert.last', { at: formatDateTime(alert.last.at) }) }}</p>
      <button
        type="button"
        class="max-w-full self-start truncate rounded-sm text-accent underline decoration-accent/40 underline-offset-2"
        @click="emit('show', alert.last.seq)"
      >
        {{ firedBy(alert.last) }}
      </button>
      <p>{{ counts }}</p>
    </template>
    <p v-else class="mt-1 text-ink">{{ t('watch.alert.never') }}</p>
    <p v-if="alert.gaps > 0" class="text-warn">{{ t('watch.alert.gap') }}</p>
    <p v-if="alert.watchFailure" class="text-danger">{{ endedBy(alert.watchFailure) }}</p>
    <p v-if="alert.commandFailure" class="text-danger">
      {{ t('watch.alert.failed', { reason: binaryText(alert.commandFailure) }) }}
    </p>
  </li>
</template>
