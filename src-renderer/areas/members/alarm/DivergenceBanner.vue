<script setup lang="ts">
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import type { Divergence } from '../../../members/over-time/divergence';
import UiBanner from '../../../ui/UiBanner.vue';
import { formatNumber, shortened } from '../../../words/format';

/** Warns that the members have different data. By default, etcd raises no alarm for that. */
const { divergence } = defineProps<{ divergence: Divergence }>();
const revisions = computed(() =>
  divergence.members.map(({ name, revision }) =>
    t('members.diverged.at', { name, revision: formatNumber(revision) }),
  ),
);
</script>

<template>
  <UiBanner
    class="mx-3 mb-2 shrink-0"
    tone="danger"
    :title="t('members.diverged.title')"
    :text="t('members.diverged.text', { revisions: shortened(formatList(revisions), 500) })"
  />
</template>
