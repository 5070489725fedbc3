<script setup lang="ts">
import { CircleAlert, CircleCheck, Lightbulb } from '@lucide/vue';
import { type ClientFinding, showsHarm } from '@shared/contract/client-findings';
import type { Client } from '@shared/contract/clients';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { findingWords } from '../../words/finding';
import { formatClock } from '../../words/format';
import { processText } from './state/client-text';
import { useClientsView } from './state/store';

/** What the clients do wrong: harm first, then advice, then what no longer holds. */
const { findings, clients } = defineProps<{
  findings: readonly ClientFinding[];
  clients: readonly Client[];
}>();
const view = useClientsView();

const HARM = { rank: 0, icon: CircleAlert, tone: 'text-danger' };
const ADVICE = { rank: 1, icon: Lightbulb, tone: 'text-warn' };
const RESOLVED = { rank: 2, icon: CircleCheck, tone: 'text-ink-faint' };

function lookOf({ resolvedAt, evidence }: ClientFinding) {
  if (resolvedAt !== null) return RESOLVED;
  return showsHarm(evidence) ? HARM : ADVICE;
}
const shown = computed(() =>
  findings
    .map((finding) => ({
      finding,
      look: lookOf(finding),
      words: findingWords(finding),
      client: clients.find(({ process }) => process?.pid === finding.process.pid),
    }))
    .sort((one, other) => one.look.rank - other.look.rank),
);
const holding = computed(() => findings.filter(({ resolvedAt }) => resolvedAt === null).length);
</script>

<template>
  <!-- Always there, so that a screen reader tells of a new finding. The titles hold figures that keep changing. -->
  <p class="sr-only" role="status">
    {{ holding > 0 ? t('clients.findings.count', { n: holding }, holding) : '' }}
  </p>
  <section
    v-if="shown.length > 0"
    class="max-h-[35%] min-h-12 shrink-0 overflow-y-auto border-b border-line bg-surface"
    :aria-label="t('clients.findings.label')"
  >
    <ul class="divide-y divide-line">
      <li
        v-for="{ finding, look, words, client } in shown"
        :key="finding.id"
        class="flex gap-2 px-3 py-1.5 text-sm"
      >
        <component :is="look.icon" class="mt-0.5 size-3.5 shrink-0" :class="look.tone" aria-hidden="true" />
        <div class="min-w-0 flex-1 wrap-anywhere select-text">
          <p class="flex flex-wrap items-baseline gap-x-2">
            <button
              v-if="client"
              type="button"
              class="rounded-sm text-left text-accent hover:underline"
              translate="no"
              :data-hint="t('clients.findings.select')"
              @click="view.selected = client.id"
            >
              {{ processText(finding.process) }}
            </button>
            <span v-else translate="no">{{ processText(finding.process) }}</span>
            <span :class="finding.resolvedAt === null ? 'font-medium' : 'text-ink-muted'">{{
              words.title
            }}</span>
          </p>
          <p class="text-ink-muted">{{ words.evidence }}</p>
          <p v-if="finding.resolvedAt === null" class="text-ink-muted">{{ words.advice }}</p>
        </div>
        <span class="shrink-0 text-xs text-ink-muted">{{
          finding.resolvedAt === null
            ? formatClock(finding.foundAt)
            : t('clients.findings.resolved', { at: formatClock(finding.resolvedAt) })
        }}</span>
      </li>
    </ul>
  </section>
</template>
