<script setup lang="ts">
import { losingNodes, remedyOf } from '@shared/local/losing-data';
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';
import { useNodes } from './use-nodes';

/** Says that nodes run on deleted data, and how to keep that data. */
const { cluster } = useNodes();
const nodes = computed(() => cluster.value?.nodes ?? []);
const losing = computed(() => losingNodes(nodes.value));
const remedy = computed(() => remedyOf(nodes.value));
</script>

<template>
  <UiBanner
    v-if="losing.length > 0"
    class="m-3 mb-0 shrink-0"
    tone="danger"
    :title="t('local.losingData.title', { nodes: formatList(losing) })"
    :text="t(`local.losingData.${remedy}`)"
  />
</template>
