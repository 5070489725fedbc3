<script setup lang="ts">
import { RotateCcw, X } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { leaseText } from '@shared/lease-id';
import { computed, ref } from 'vue';
import { toWriteKey } from '../../../connection/needs';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import { formatBytes, formatClockMs, formatNumber } from '../../../words/format';
import KeyText from '../../../values/KeyText.vue';
import { withMarks } from '../../../values/key-text';
import type { ValueMode } from '../../../values/value-mode';
import { useConnection } from '../../../connection/current';
import { useEvent } from './event';
import { restorePrevious } from '../restore/undo';
import EventValue from './EventValue.vue';

/** Everything etcd reported about one change, to read and to copy. */
const { watch, seq, withPrevious } = defineProps<{ watch: string; seq: number; withPrevious: boolean }>();
const emit = defineEmits<{ close: [] }>();
const current = useConnection();
const state = useEvent(() => ({ watch, seq }));
/** Kept here, because the value is unmounted while a slow event loads. */
const view = ref<ValueMode | 'diff' | null>(null);

const event = computed(() => (state.value.kind === 'here' ? state.value.event : null));
const key = computed(() => (event.value ? toText(event.value.key) : ''));
const facts = computed(() => {
  const shown = event.value;
  if (!shown) return [];
  const facts: [name: string, value: string][] = [
    [t('watch.details.revision'), formatNumber(shown.revision)],
    [t('watch.details.time'), formatClockMs(shown.at)],
  ];
  if (shown.version !== null) facts.push([t('watch.details.version'), formatNumber(shown.version)]);
  if (shown.createRevision !== null) {
    const revision = formatNumber(shown.createRevision);
    facts.push([t('watch.details.created'), t('watch.details.atRevision', { revision })]);
  }
  if (shown.previous) {
    const revision = formatNumber(shown.previous.revision);
    facts.push([t('watch.details.previousRevision'), t('watch.details.atRevision', { revision })]);
  }
  if (shown.value) facts.push([t('watch.details.size'), formatBytes(shown.value.length)]);
  return facts;
});
</script>

<template>
  <section
    class="flex min-h-0 flex-col border-l border-line bg-surface"
    :aria-label="t('watch.details.label', { key })"
  >
    <header class="flex items-center gap-2 border-b border-line py-1 pr-1.5 pl-3">
      <h2 class="min-w-0 flex-1 truncate font-mono text-sm font-medium" :title="withMarks(key)">
        <KeyText v-slot="{ text }" :text="key" one-line
          ><PlaceLink v-if="event" area="keys" :parts="{ key }" :title="t('keys.key.open')">{{
            text
          }}</PlaceLink></KeyText
        >
      </h2>
      <UiIconButton
        v-if="event && event.change !== 'created' && current.ref"
        :refusal="writeRefusal(toWriteKey(event.key))"
        :icon="RotateCcw"
        size="sm"
        :label="t('history.watch.restore')"
        @click="restorePrevious(current.ref, event)"
      />
      <UiIconButton :icon="X" size="sm" :label="t('watch.details.close')" @click="emit('close')" />
    </header>
    <template v-if="event">
      <dl class="grid grid-cols-[max-content_minmax(0,1fr)] gap-x-4 gap-y-0.5 px-3 py-2 text-sm select-text">
        <dt class="text-ink-muted">{{ t('watch.column.change') }}</dt>
        <dd>
          <span class="font-mono text-xs">{{ t(`watch.change.${event.change}`) }}</span>
          <template v-if="event.change !== 'deleted'">, {{ t(`watch.changeWord.${event.change}`) }}</template>
        </dd>
        <template v-for="[name, value] in facts" :key="name">
          <dt class="text-ink-muted">{{ name }}</dt>
          <dd class="font-mono text-xs leading-4 break-all">{{ value }}</dd>
        </template>
        <dt class="text-ink-muted">{{ t('watch.details.lease') }}</dt>
        <dd class="font-mono text-xs leading-4 break-all">
          <PlaceLink
            v-if="event.lease !== null"
            area="leases"
            :parts="{ lease: leaseText(event.lease) }"
            :title="t('keys.key.openLease')"
            >{{ leaseText(event.lease) }}</PlaceLink
          >
          <template v-else>{{
            t(event.version === null ? 'watch.state.unknown' : 'watch.details.noLease')
          }}</template>
        </dd>
      </dl>
      <EventValue
        v-if="current.ref"
        v-model:view="view"
        class="min-h-0 flex-1"
        :connection="current.ref"
        :event="event"
        :with-previous="withPrevious"
      />
    </template>
    <p v-else-if="state.kind === 'gone'" class="p-3 text-ink-muted">{{ t('watch.details.gone') }}</p>
    <UiFailure v-else-if="state.kind === 'failed'" class="m-3" :error="state.error" />
    <p v-else class="p-3 text-ink-muted" role="status">{{ t('watch.details.loading') }}</p>
  </section>
</template>
