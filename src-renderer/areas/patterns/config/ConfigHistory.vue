<script setup lang="ts">
import { Undo2 } from '@lucide/vue';
import type { SiteChange } from '@shared/contract/patterns';
import { PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { CANARY, SCHEMA } from '@shared/patterns/config';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import KeyText from '../../../values/KeyText.vue';
import { formatNumber, shortened } from '../../../words/format';
import { clockOf } from '../site/words';
import type { ConfigEditor } from './editor';
import { reviewRollBack } from './reviews';

/** The latest changes of a configuration. A rollback is a change, too, so it can be rolled back. */
const { editor, history } = defineProps<{
  editor: ConfigEditor;
  history: readonly SiteChange[];
  isRecalling?: boolean;
}>();

const MAX_KEYS = 5;
const hadKeysBefore = ({ revision }: SiteChange) =>
  [...editor.entries.values()].some(({ createRevision }) => BigInt(createRevision) < BigInt(revision));
/** A trial has buttons of its own, and a change that only created all keys is where the configuration began. */
const changes = computed(() =>
  history.map((change) => {
    const keys = change.keys.filter(({ name }) => name !== CANARY);
    const isBeginning =
      change.at === null && keys.every(({ before }) => before === null) && !hadKeysBefore(change);
    const hasRollBack = keys.length > 0 && !isBeginning;
    const since = hasRollBack ? editor.changedSince({ ...change, keys }) : undefined;
    return {
      ...change,
      title: t(change.isSum ? 'patterns.history.rollBackUpTo' : 'patterns.history.rollBackOf', {
        revision: formatNumber(change.revision),
      }),
      reversal: hasRollBack ? editor.reversalOf({ ...change, keys }) : null,
      disabledReason:
        since && t('patterns.history.changedSince', { name: shortened(since.name || editor.prefix, 60) }),
      // A playground gives its own lease to a key that has none.
      mayLoseLease: !editor.prefix.startsWith(PLAYGROUND_PREFIX) && keys.some(({ lease }) => lease),
    };
  }),
);
</script>

<template>
  <ol
    class="h-full space-y-2 overflow-y-auto px-3 py-2 text-sm focus-visible:-outline-offset-2"
    tabindex="0"
    :aria-label="t('patterns.history.title')"
  >
    <li
      v-for="{ revision, at, isSum, keys, title, reversal, disabledReason, mayLoseLease } in changes"
      :key="`${revision} ${at}`"
    >
      <p class="flex min-h-6 flex-wrap items-center gap-x-2 whitespace-nowrap">
        <span class="truncate font-medium">{{
          t(isSum ? 'patterns.history.upTo' : 'patterns.history.revision', {
            revision: formatNumber(revision),
          })
        }}</span>
        <span class="flex-1 text-xs text-ink-faint">{{
          at === null ? t('patterns.history.earlier') : clockOf(at)
        }}</span>
        <UiButton
          v-if="reversal"
          size="sm"
          :icon="Undo2"
          :disabled="editor.busy || disabledReason !== undefined"
          :refusal="editor.readOnly"
          :aria-label="title"
          @click="reviewRollBack(editor, title, reversal)"
          >{{ t('patterns.history.rollBack') }}</UiButton
        >
      </p>
      <p v-if="isSum" class="text-warn">{{ t('patterns.history.sum') }}</p>
      <p
        v-for="{ name, before, after } in keys.slice(0, MAX_KEYS)"
        :key="name"
        class="truncate text-ink-muted"
      >
        <template v-if="before === after"
          ><KeyText :text="shortened(name, 60)" one-line />: {{ t('patterns.history.leaseOnly') }}</template
        >
        <template v-else-if="name === CANARY">{{
          t(after === null ? 'patterns.history.canaryEnds' : 'patterns.history.canaryStarts')
        }}</template>
        <template v-else-if="name === SCHEMA">{{ t('patterns.history.schema') }}</template>
        <template v-else
          ><KeyText :text="shortened(name, 60)" one-line />:
          <KeyText :text="editor.briefly(before, 16, after)" one-line /> →
          <KeyText class="text-ink" :text="editor.briefly(after, 60, before)" one-line
        /></template>
      </p>
      <p v-if="keys.length > MAX_KEYS" class="text-ink-muted">
        {{ t('patterns.history.more', { n: keys.length - MAX_KEYS }) }}
      </p>
      <p v-if="disabledReason" class="text-xs text-ink-faint">{{ disabledReason }}</p>
      <p v-else-if="reversal && mayLoseLease" class="text-xs text-ink-faint">
        {{ t('patterns.history.leaseEnded') }}
      </p>
      <p v-if="at === null && revision === changes.at(-1)?.revision" class="pt-2 text-xs text-ink-faint">
        {{ t('patterns.history.partial') }}
      </p>
    </li>
    <li v-if="isRecalling" class="text-ink-muted">{{ t('patterns.history.recalling') }}</li>
    <li v-else-if="changes.length === 0" class="text-ink-muted">{{ t('patterns.history.empty') }}</li>
  </ol>
</template>
