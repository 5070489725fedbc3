<script setup lang="ts">
import { CircleQuestionMark } from '@lucide/vue';
import { leaseText } from '@shared/lease-id';
import type { KeyValue } from '@shared/contract/keys';
import { computed } from 'vue';
import { t, type TextKey } from '../../../i18n/text';
import UiBadge from '../../../ui/UiBadge.vue';
import { useAreas } from '../../../navigation/area';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import { formatBytes, formatNumber } from '../../../words/format';

/** A key's metadata in etcd. `size` is that of the visible value, which may be unsaved. */
const { of, size, renewed, gone } = defineProps<{
  of: Omit<KeyValue, 'value'> | null;
  size: number | null;
  renewed: string | null;
  /** Whether the key was deleted: nothing is attached to its lease any more. */
  gone: boolean;
}>();
const emit = defineEmits<{ history: [] }>();
const leaseTime = useAreas().find((area) => area.leaseTime)?.leaseTime;

/** etcd's default limit per request (--max-request-bytes). */
const LIMIT_BYTES = 1.5 * 2 ** 20;
const tooLarge = computed(() => size !== null && size > LIMIT_BYTES);

const figures = computed(() =>
  of === null
    ? []
    : ([
        ['created', of.createRevision],
        ['modified', of.modRevision],
        ['version', of.version],
      ] as const),
);
const nameOf = {
  created: 'keys.key.created',
  modified: 'keys.key.modified',
  version: 'keys.key.version',
  lease: 'keys.key.lease',
  size: 'keys.key.size',
} as const satisfies Readonly<Record<string, TextKey>>;
const hintOf = {
  created: 'keys.key.createdHint',
  modified: 'keys.key.modifiedHint',
  version: 'keys.key.versionHint',
  lease: 'keys.key.leaseHint',
  size: 'keys.key.sizeHint',
} as const satisfies Readonly<Record<string, TextKey>>;
const shown = computed(() => [
  ...(of === null ? [] : (['created', 'modified', 'version', 'lease'] as const)),
  ...(size === null ? [] : (['size'] as const)),
]);
/** All hints in one place for keyboard users, who would otherwise have to tab through each. */
const hints = computed(() =>
  shown.value.map((name) => t('keys.key.hint', { name: t(nameOf[name]), hint: t(hintOf[name]) })).join('\n'),
);
</script>

<template>
  <dl class="flex flex-wrap items-center gap-x-4 gap-y-0.5 text-xs">
    <div v-for="[name, figure] in figures" :key="name" class="flex items-center gap-1.5">
      <dt :data-hint="t(hintOf[name])" class="text-ink-faint">{{ t(nameOf[name]) }}</dt>
      <dd class="font-mono select-text">
        <button
          v-if="name === 'version'"
          type="button"
          class="rounded-sm text-accent hover:underline"
          :aria-label="t('history.showVersion', { version: formatNumber(figure) })"
          :title="t('history.show')"
          @click="emit('history')"
        >
          {{ formatNumber(figure) }}
        </button>
        <template v-else>{{ formatNumber(figure) }}</template>
      </dd>
    </div>
    <div v-if="of" class="flex items-center gap-1.5">
      <dt :data-hint="t('keys.key.leaseHint')" class="text-ink-faint">{{ t('keys.key.lease') }}</dt>
      <dd>
        <span v-if="of.lease !== null && gone" class="text-ink-faint select-text">{{
          t('keys.key.leaseWas', { lease: leaseText(of.lease) })
        }}</span>
        <PlaceLink
          v-else-if="of.lease !== null"
          area="leases"
          :parts="{ lease: leaseText(of.lease) }"
          :title="t('keys.key.openLease')"
          class="font-mono"
          >{{ leaseText(of.lease) }}</PlaceLink
        >
        <span v-else class="text-ink-faint">{{ t('keys.key.noLease') }}</span>
        <component
          :is="leaseTime"
          v-if="leaseTime && !gone"
          class="ml-1.5 inline-block min-w-22"
          :lease="of.lease"
        />
      </dd>
    </div>
    <div v-if="size !== null" class="flex items-center gap-1.5">
      <dt :data-hint="tooLarge ? t('keys.key.sizeOver') : t('keys.key.sizeHint')" class="text-ink-faint">
        {{ t('keys.key.size') }}
      </dt>
      <dd :class="tooLarge ? 'font-medium text-warn' : ''">
        {{ formatBytes(size) }}
        <span v-if="tooLarge" class="sr-only">{{ t('keys.key.sizeOver') }}</span>
      </dd>
    </div>
    <div v-if="hints !== ''">
      <dt class="sr-only">{{ t('keys.key.hints') }}</dt>
      <dd class="flex">
        <span
          :data-hint="hints"
          tabindex="0"
          role="img"
          class="rounded-sm text-ink-faint"
          :aria-label="hints"
        >
          <CircleQuestionMark class="size-3.5" aria-hidden="true" />
        </span>
      </dd>
    </div>
    <div v-if="renewed !== null" role="status">
      <UiBadge tone="accent">{{ t('keys.key.renewed', { revision: formatNumber(renewed) }) }}</UiBadge>
    </div>
  </dl>
</template>
