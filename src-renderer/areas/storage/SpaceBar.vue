<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import type { MemberSpace } from '@shared/contract/storage';
import { LIMITS } from '@shared/etcd/limits';
import { fullnessOf } from '@shared/etcd/space';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { shareText, sizeText } from '../../members/space-words';
import UiBadge from '../../ui/UiBadge.vue';
import { formatBytes } from '../../words/format';
import { type Part, partsOf } from './parts';
import { growthText } from './words';

/** One member's database against its quota: a bar, its parts in figures, and its growth. */
const { member, liveBytes } = defineProps<{ member: MemberSpace; liveBytes: number | null }>();

const TONES = { roomy: 'text-accent', nearly: 'text-warn', full: 'text-danger' } as const;
/** Shades of the bar's colour. Free space is hatched, so that it differs by more than its shade. */
const FILLS = {
  live: 'bg-current',
  inUse: 'bg-current',
  history: 'bg-current opacity-50',
  free: 'bg-[repeating-linear-gradient(135deg,currentColor_0_1px,transparent_1px_4px)] opacity-70',
  room: 'bg-sunken',
} as const;

const fullness = computed(() => fullnessOf(member));
const parts = computed(() => partsOf(member, liveBytes));
const whole = computed(() => Math.max(member.size, member.quota ?? 0, 1));
const percent = (bytes: number) => `${(100 * bytes) / whole.value}%`;
const amountOf = ({ bytes, isEstimate }: Part) =>
  isEstimate ? t('storage.part.about', { size: formatBytes(bytes) }) : formatBytes(bytes);
</script>

<template>
  <li class="flex flex-col gap-1.5" :aria-label="member.name">
    <div class="flex flex-wrap items-center gap-x-2">
      <span class="min-w-0 truncate font-medium">{{ member.name }}</span>
      <UiBadge v-if="member.isLeader" tone="muted">{{ t('storage.leader') }}</UiBadge>
      <UiBadge v-else-if="member.isLearner" tone="muted">{{ t('storage.learner') }}</UiBadge>
      <span class="ml-auto tabular-nums">{{ sizeText(member) }}</span>
      <UiBadge
        v-if="fullness !== 'roomy'"
        :tone="fullness === 'full' ? 'danger' : 'warn'"
        :icon="TriangleAlert"
        >{{ shareText(member) }}</UiBadge
      >
      <span v-else class="text-ink-muted tabular-nums">{{ shareText(member) }}</span>
    </div>
    <div
      class="relative flex h-4 overflow-hidden rounded-sm border border-line-strong bg-sunken"
      :class="TONES[fullness]"
      role="img"
      :aria-label="t('storage.bar', { name: member.name, size: sizeText(member) })"
    >
      <span
        v-for="{ kind, bytes } in parts"
        :key="kind"
        :class="[FILLS[kind], bytes > 0 && 'min-w-0.5']"
        :style="{ width: percent(bytes) }"
      />
      <span
        v-if="member.quota !== null"
        class="absolute inset-y-0 w-px bg-ink-muted"
        :style="{ left: percent(LIMITS.quota.warning * member.quota) }"
      />
    </div>
    <div class="flex flex-wrap gap-x-4 gap-y-0.5 text-xs text-ink-muted">
      <span v-for="part in parts" :key="part.kind" class="flex items-center gap-1.5">
        <span class="flex size-2.5 border border-line-strong" :class="TONES[fullness]" aria-hidden="true"
          ><span class="flex-1" :class="FILLS[part.kind]"
        /></span>
        {{ t(`storage.part.${part.kind}`) }} <span class="text-ink tabular-nums">{{ amountOf(part) }}</span>
      </span>
      <span class="ml-auto">{{ growthText(member.growth) }}</span>
    </div>
  </li>
</template>
