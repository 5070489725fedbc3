<script setup lang="ts">
import { quorumOf } from '@shared/etcd/quorum';
import { computed } from 'vue';
import { isDataGone, isLosingData } from '../../../connection/running';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import type { NodeView } from '../../../members/nodes';
import { isVoter } from '../../../members/role';
import UiBanner from '../../../ui/UiBanner.vue';
import { useNodes } from './use-nodes';

/** Says that nodes run on deleted data, and how to keep that data. */
const { nodes } = useNodes();
const losing = computed(() =>
  nodes.value.filter(({ node }) => isLosingData(node.state)).map(({ name }) => name),
);
const remedy = computed(() => {
  const isIntact = ({ node }: NodeView) =>
    !node.isRemoved && !isLosingData(node.state) && !isDataGone(node.state);
  const voters = nodes.value.filter(isVoter);
  // A replacement first removes its member, which takes a quorum of the others.
  if (voters.filter(isIntact).length >= quorumOf(voters.length - 1)) return 'replace';
  return nodes.value.some(isIntact) ? 'recover' : 'save';
});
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
