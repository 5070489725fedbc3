<script setup lang="ts">
import { quorumOf } from '@shared/etcd/quorum';
import { computed } from 'vue';
import { isDataGone, isLosingData } from '../../../connection/running';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { isVoter } from '../../../members/role';
import UiBanner from '../../../ui/UiBanner.vue';
import { useNodes } from './use-nodes';

/** Says that nodes run on deleted data, while a snapshot can still save it. */
const { nodes } = useNodes();
const losing = computed(() =>
  nodes.value.filter(({ node }) => isLosingData(node.state)).map(({ name }) => name),
);
/** A replacement first removes its member, which takes a quorum of the others. */
const canReplace = computed(() => {
  const voters = nodes.value.filter(isVoter);
  const intact = voters.filter(({ node }) => !isLosingData(node.state) && !isDataGone(node.state));
  return intact.length >= quorumOf(voters.length - 1);
});
</script>

<template>
  <UiBanner
    v-if="losing.length > 0"
    class="m-3 mb-0 shrink-0"
    tone="danger"
    :title="t('local.losingData.title', { nodes: formatList(losing) })"
    :text="t(canReplace ? 'local.losingData.replace' : 'local.losingData.save')"
  />
</template>
