<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { outsideOf } from '@shared/contract/members';
import { voterNodes, withoutRemoved } from '@shared/contract/nodes';
import { compareMinors, minorName } from '@shared/etcd/versions';
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import UiBanner from '../../../ui/UiBanner.vue';

/** What happens when the shown cluster goes to etcd `version` while it runs. The model says whether a backup comes first. */
const { cluster, version, canGoBack } = defineProps<{
  cluster: Cluster;
  version: string;
  /** Whether its present etcd is still installed. */
  canGoBack: boolean;
}>();
const backUp = defineModel<boolean>({ required: true });
const members = useMembers();
const voters = computed(() => voterNodes(cluster.nodes).length);
const steps = computed(() => {
  const names = withoutRemoved(cluster.nodes).map(({ name }) => name);
  const leader = names.find((name) => name === members.state?.leader?.name);
  const first = names.filter((name) => name !== leader);
  const last = voters.value > 1 ? 'leader' : 'onlyVoter';
  return [
    compareMinors(version, cluster.version) < 0 && t('local.rolling.enable', { minor: minorName(version) }),
    first.length > 0 && t('local.rolling.followers', { nodes: formatList(first), version }, first.length),
    leader !== undefined && t(`local.rolling.${last}`, { node: leader, version }),
  ].filter((step) => step !== false);
});
</script>

<template>
  <UiSwitch v-model="backUp" :label="t('local.rolling.backUp')" :hint="t('local.rolling.backUpHint')" />
  <ol class="flex list-decimal flex-col gap-1 pl-5" :aria-label="t('jobs.steps')">
    <li v-for="step in steps" :key="step">{{ step }}</li>
  </ol>
  <p class="text-xs text-ink-muted">
    {{ t(canGoBack ? 'local.rolling.safe' : 'local.rolling.unsafe', { before: cluster.version }) }}
  </p>
  <UiBanner
    v-if="voters < 3"
    tone="warn"
    :title="t('local.rolling.pauses')"
    :text="t('local.rolling.pausesWhy', {}, voters)"
  />
  <UiBanner
    v-if="outsideOf(members.state).length > 0"
    tone="warn"
    :title="t('local.etcd.outside', { version })"
  />
</template>
