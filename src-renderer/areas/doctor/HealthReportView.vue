<script setup lang="ts">
import { Copy, Download } from '@lucide/vue';
import type { HealthReport } from '@shared/contract/doctor';
import { computed, ref } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { copyText } from '../../ui/clipboard';
import { download } from '../../ui/files';
import { showToast } from '../../ui/overlays/toast';
import UiDisclosure from '../../ui/UiDisclosure.vue';
import { formatDateTime } from '../../words/format';
import FindingCard from './FindingCard.vue';
import LevelBadge from './LevelBadge.vue';
import { markdownOf } from './words/markdown';
import { targetOption } from './words/remedies';
import { reportWords } from './words/report';

/** A report: its troubles first, then what passed and what was left out. `name` is that of its connection. */
const { report, name } = defineProps<{ report: HealthReport; name: string }>();
const target = computed(() => targetOption('connection', name));
const words = computed(() => reportWords(report, target.value));
const showsPassed = ref(words.value.troubles.length === 0);
const markdown = () => `${markdownOf(report, name, target.value)}\n`;

async function copy(): Promise<void> {
  const isCopied = await copyText(markdown());
  showToast(
    isCopied ? { tone: 'ok', title: t('doctor.copied') } : { tone: 'warn', title: t('ui.copyFailed') },
  );
}

function save(): void {
  download(`health-${report.at.slice(0, 10)}.md`, markdown());
}
</script>

<template>
  <div class="flex flex-col gap-3">
    <div class="flex flex-wrap items-center gap-2">
      <div role="status" class="mr-auto flex items-start gap-2">
        <LevelBadge :level="words.level" />
        <div>
          <p class="font-semibold">{{ words.summary }}</p>
          <p class="text-sm text-ink-muted">{{ t('doctor.checkedAt', { at: formatDateTime(report.at) }) }}</p>
        </div>
      </div>
      <UiButton :icon="Copy" @click="copy">{{ t('doctor.copy') }}</UiButton>
      <UiButton :icon="Download" @click="save">{{ t('doctor.save') }}</UiButton>
    </div>
    <ul v-if="words.troubles.length > 0" class="flex flex-col gap-2" :aria-label="t('doctor.findings')">
      <FindingCard v-for="entry in words.troubles" :key="entry.id" :entry />
    </ul>
    <UiDisclosure
      v-if="words.passed.length > 0"
      v-model:open="showsPassed"
      :label="t('doctor.summary.ok', {}, words.passed.length)"
    >
      <dl class="grid grid-cols-[minmax(0,15rem)_minmax(0,1fr)] gap-x-4 gap-y-1.5 select-text">
        <template v-for="entry in words.passed" :key="entry.id">
          <dt class="font-medium">{{ entry.title }}</dt>
          <dd class="text-ink-muted wrap-anywhere">
            <p v-for="line in entry.evidence" :key="line">{{ line }}</p>
          </dd>
        </template>
      </dl>
    </UiDisclosure>
    <UiDisclosure v-if="words.skipped.length > 0" :label="t('doctor.skipped', {}, report.skipped.length)">
      <dl class="grid grid-cols-[minmax(0,15rem)_minmax(0,1fr)] gap-x-4 gap-y-1.5 select-text">
        <template v-for="{ title, reason } in words.skipped" :key="reason">
          <dt class="font-medium">{{ title }}</dt>
          <dd class="text-ink-muted">{{ reason }}</dd>
        </template>
      </dl>
    </UiDisclosure>
  </div>
</template>
