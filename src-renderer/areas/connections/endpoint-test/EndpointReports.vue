<script setup lang="ts">
import { CircleCheck, CircleX, Crown, LoaderCircle } from '@lucide/vue';
import type { EndpointReport } from '@shared/contract/connections';
import { computed, onMounted, useTemplateRef, watch } from 'vue';
import { errorText } from '../../../i18n/failure-text';
import { following } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { formatMs } from '../../../words/format';

/** The test result of each endpoint. Slots `before` and `after`: more items of its list. */
const { reports, running, isRouteBroken } = defineProps<{
  reports: readonly EndpointReport[];
  running: boolean;
  /** Whether a hop has failed, which is then all that the endpoints have to say. */
  isRouteBroken?: boolean;
}>();
const emit = defineEmits<{ cancel: [] }>();

const box = useTemplateRef<HTMLElement>('box');
const reveal = () => box.value?.scrollIntoView({ block: 'nearest' });
onMounted(reveal);
watch(() => running, reveal, { flush: 'post' });

const answers = computed(() => reports.flatMap(({ outcome }) => (outcome.kind === 'ok' ? [outcome] : [])));
const warning = computed(() => {
  const all = answers.value;
  const members = (some: typeof all) => new Set(some.map(({ memberId }) => memberId)).size;
  if (new Set(all.map(({ clusterId }) => clusterId)).size > 1) return 'clusters';
  if (members(all.filter(({ leads }) => leads)) > 1) return 'leaders';
  return members(all) < all.length ? 'twins' : null;
});
const summary = computed(() => {
  if (running) return t('connections.test.running');
  if (isRouteBroken) return t('connections.test.routeBroken');
  if (reports.length === 0) return t('connections.test.cancelled');
  const ok = answers.value.length;
  return t('connections.test.summary', { ok, n: reports.length }, reports.length);
});
const words = {
  asking: 'connections.test.asking',
  ok: 'connections.test.ok',
  failed: 'connections.test.failed',
} as const;
const rows = computed(() =>
  (isRouteBroken ? [] : reports).map(({ endpoint, outcome }) => ({
    endpoint,
    outcome,
    failure: outcome.kind === 'failed' ? errorText(outcome.failure) : null,
  })),
);
</script>

<template>
  <section
    ref="box"
    class="rounded-lg border border-line bg-surface"
    :aria-label="t('connections.test.title')"
    :aria-busy="running"
  >
    <header class="flex h-8 items-center gap-2 pr-1.5 pl-3">
      <p class="flex-1 text-sm text-ink-muted" role="status">{{ summary }}</p>
      <UiButton v-if="running" size="sm" variant="ghost" @click="emit('cancel')">
        {{ t('connections.test.cancel') }}
      </UiButton>
    </header>
    <ul>
      <slot name="before" />
      <li
        v-for="{ endpoint, outcome, failure } in rows"
        :key="endpoint"
        class="flex gap-2 border-t border-line px-3 py-1.5 text-sm"
      >
        <LoaderCircle
          v-if="outcome.kind === 'asking'"
          class="mt-0.5 size-3.5 shrink-0 animate-spin text-ink-faint"
          aria-hidden="true"
        />
        <CircleCheck
          v-else-if="outcome.kind === 'ok'"
          class="mt-0.5 size-3.5 shrink-0 text-ok"
          aria-hidden="true"
        />
        <CircleX v-else class="mt-0.5 size-3.5 shrink-0 text-danger" aria-hidden="true" />
        <div class="min-w-0 flex-1">
          <p class="flex flex-wrap items-baseline gap-x-3">
            <span v-if="!failure?.what.includes(endpoint)" class="font-mono break-all select-text">{{
              endpoint
            }}</span>
            <span class="sr-only">{{ t(words[outcome.kind]) }}</span>
            <template v-if="outcome.kind === 'ok'">
              <span>{{
                outcome.memberName === null
                  ? t('connections.test.unnamed')
                  : t('connections.test.member', { name: outcome.memberName })
              }}</span>
              <span v-if="outcome.leads" class="flex items-center gap-1 self-center text-leader">
                <Crown class="size-3" aria-hidden="true" />{{ t('connections.test.leads') }}
              </span>
              <span v-if="outcome.version !== null" class="text-ink-muted">{{
                t('connections.test.version', { version: outcome.version })
              }}</span>
              <span class="text-ink-muted">{{ formatMs(outcome.roundTripMs) }}</span>
            </template>
            <span v-else-if="outcome.kind === 'asking'" class="text-ink-faint">{{
              t('connections.test.asking')
            }}</span>
          </p>
          <p v-if="failure" class="break-words">
            <span class="text-danger">{{ failure.what }}</span>
            <span class="text-ink-muted">{{ following(failure.next) }}</span>
          </p>
        </div>
      </li>
      <slot name="after" />
    </ul>
    <div v-if="warning" class="border-t border-line p-2">
      <UiBanner
        tone="warn"
        :title="t(`connections.test.${warning}`)"
        :text="t(`connections.test.${warning}Next`)"
      />
    </div>
  </section>
</template>
