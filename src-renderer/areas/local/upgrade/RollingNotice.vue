<script setup lang="ts">
import { Undo2 } from '@lucide/vue';
import { withoutRemoved } from '@shared/contract/nodes';
import { compareMinors } from '@shared/etcd/versions';
import { computed, reactive, shallowRef, watch } from 'vue';
import { formatList, inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import JobProgress from '../../../jobs/JobProgress.vue';
import { useJobs } from '../../../jobs/jobs';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useClusters } from '../state/clusters';

/** The rolling change of the shown cluster's etcd: its job, and the two ways on when it has not finished. */
const clusters = useClusters();
const jobs = useJobs();
const cluster = computed(() => clusters.current);
const own = computed(() =>
  jobs.all.filter(
    ({ kind, connection }) =>
      kind === 'rollEtcd' && connection?.kind === 'local' && connection.cluster === cluster.value?.id,
  ),
);
/** An earlier job does not come back when the latest is dismissed. */
const outdated = reactive(new Set<string>());
watch(own, (all) => all.slice(0, -1).forEach(({ id }) => outdated.add(id)), { immediate: true });
const job = computed(() => own.value.findLast(({ id }) => !outdated.has(id)));

const unfinished = computed(() => {
  const shown = cluster.value;
  if (!shown?.rolling || shown.busy === 'upgrading') return null;
  const { id, name, version, etcdPath, rolling } = shown;
  const names = withoutRemoved(shown.nodes).map((node) => node.name);
  const have = (etcd: string, isNew: boolean) => {
    const nodes = names.filter((node) => rolling.nodes.includes(node) === isNew);
    return nodes.length > 0
      ? t('local.rolling.have', { nodes: formatList(nodes), version: etcd }, nodes.length)
      : [];
  };
  const enabled = compareMinors(rolling.version, version) < 0 ? t('local.rolling.enabled') : [];
  return {
    id,
    title: t('local.rolling.unfinished', { name, version: rolling.version }),
    text: inTurn([have(rolling.version, true), have(version, false), enabled].flat()),
    forward: rolling,
    back: { path: etcdPath, version },
  };
});
const isWaiting = computed(() => cluster.value?.busy !== null || clusters.busy(`etcd ${cluster.value.id}`));
const failure = shallowRef<unknown>(null);
watch(
  () => cluster.value?.id,
  () => (failure.value = null),
);

async function go(way: 'forward' | 'back'): Promise<void> {
  if (!unfinished.value) return;
  const { path, version } = unfinished.value[way];
  const outcome = await clusters.rollEtcd({
    cluster: unfinished.value.id,
    etcdPath: path,
    version,
    backUp: false,
  });
  failure.value = outcome.ok ? null : outcome.error;
}
</script>

<template>
  <div v-if="job || unfinished" class="flex shrink-0 flex-col gap-2 px-3 pt-3">
    <JobProgress v-if="job && !(unfinished && job.status.state === 'cancelled')" :job="job" />
    <UiBanner v-if="unfinished" tone="warn" :title="unfinished.title" :text="unfinished.text">
      <UiFailure v-if="failure" class="mt-2" :error="failure" />
      <template #actions>
        <UiButton size="sm" :disabled="isWaiting" @click="go('forward')">{{
          t('local.rolling.finish')
        }}</UiButton>
        <UiButton size="sm" :icon="Undo2" :disabled="isWaiting" @click="go('back')">
          {{ t('local.etcd.back', { before: unfinished.back.version }) }}
        </UiButton>
      </template>
    </UiBanner>
  </div>
</template>
