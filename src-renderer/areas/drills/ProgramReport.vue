<script setup lang="ts">
import { outcomeOf, type ProgramReport } from '@shared/contract/program-drills';
import { programReportIn } from '@shared/story/program-sentences';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiBanner from '../../ui/UiBanner.vue';
import { wording } from '../../words/wording';
import ReportDownloads from './ReportDownloads.vue';

/** What the user's program met in a drill. */
const { report } = defineProps<{ report: ProgramReport }>();
const words = computed(() => programReportIn(wording, report));
const tones = { survived: 'ok', failed: 'danger', undecided: 'warn' } as const;
/** Only the table of failures has it. It quotes etcd. */
const MESSAGE_COLUMN = 3;
</script>

<template>
  <section class="flex min-w-0 flex-col gap-4" :aria-label="t('drills.report')">
    <UiBanner :tone="tones[outcomeOf(report.verdict)]" :title="words.outcome" :text="words.reason" />
    <div class="flex flex-col gap-5 rounded-xl border border-line bg-surface p-4">
      <div v-for="({ isHarm, title, text }, index) in words.findings" :key="index" class="wrap-anywhere">
        <h3 class="font-medium" :class="{ 'text-danger': isHarm }">{{ title }}</h3>
        <p class="text-ink-muted">{{ text }}</p>
      </div>
      <div v-for="[titles = [], ...rows] in words.tables" :key="titles[0]" class="overflow-x-auto">
        <table class="data-table" :aria-label="titles[0]">
          <thead>
            <tr>
              <th v-for="title in titles" :key="title">{{ title }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(row, index) in rows" :key="index">
              <td
                v-for="(cell, column) in row"
                :key="column"
                class="whitespace-normal!"
                :translate="column === MESSAGE_COLUMN ? 'no' : undefined"
              >
                {{ cell }}
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <p class="text-sm text-ink-muted">{{ words.caveats }}</p>
      <ReportDownloads />
    </div>
  </section>
</template>
