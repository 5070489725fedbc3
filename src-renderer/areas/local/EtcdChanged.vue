<script setup lang="ts">
import { Undo2 } from '@lucide/vue';
import { withoutRemoved } from '@shared/contract/nodes';
import { awaitsDowngrade, outsideOf } from '@shared/contract/members';
import { isDataGone, isRunning } from '@shared/local/running';
import { computed, shallowRef, watch } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import UiButton from '../../ui/buttons/UiButton.vue';
import { showToast } from '../../ui/overlays/toast';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { mayFailByVersion } from './obstacle';
import { useClusters } from './state/clusters';

/** The way back from an etcd that was selected for the shown cluster and has not run well with it. */
const clusters = useClusters();
const cluster = computed(() => clusters.current);
const before = computed(() =>
  cluster.value && !isRunning(cluster.value) && cluster.value.busy === null ? cluster.value.etcdBefore : null,
);
const named = computed(() => ({
  name: cluster.value?.name ?? '',
  version: cluster.value?.version ?? '',
  before: before.value?.version ?? '',
}));
const title = computed(() => {
  const since = cluster.value?.etcdChangedAt ?? '';
  const nodes = withoutRemoved(cluster.value?.nodes ?? []);
  if (nodes.some(({ state }) => 'at' in state && state.at >= since && mayFailByVersion(state)))
    return t('local.etcd.failed', named.value);
  const lost = nodes.filter(({ state }) => isDataGone(state)).map(({ name }) => name);
  return lost.length > 0 && lost.length < nodes.length / 2
    ? t('local.etcd.replaceFirst', { ...named.value, nodes: formatList(lost) })
    : t('local.etcd.notYet', named.value);
});
const members = useMembers();
/** The last statuses may be those of the etcd before the change. */
const isDowngrading = computed(() =>
  members.state?.rows.some(
    ({ status }) => status && awaitsDowngrade({ ...status, version: named.value.version }),
  ),
);
const failure = shallowRef<unknown>(null);
watch(before, () => (failure.value = null));

async function goBack(): Promise<void> {
  if (!cluster.value || !before.value) return;
  const done = t('local.etcd.backDone', named.value);
  const outcome = await clusters.setEtcd(cluster.value.id, before.value.path, before.value.version);
  if (outcome.ok) showToast({ tone: 'ok', title: done });
  else failure.value = outcome.error;
}
</script>

<template>
  <div v-if="cluster && before" class="shrink-0 px-3 pt-3">
    <UiBanner tone="warn" :title="title" :text="t('local.etcd.backText', named)">
      <p v-if="isDowngrading" class="mt-1">{{ t('local.etcd.downgrading') }}</p>
      <p v-if="outsideOf(members.state).length > 0" class="mt-1">{{ t('local.etcd.outside', named) }}</p>
      <UiFailure v-if="failure" class="mt-2" :error="failure" />
      <template #actions>
        <UiButton size="sm" :icon="Undo2" :busy="clusters.busy(`etcd ${cluster.id}`)" @click="goBack">
          {{ t('local.etcd.back', named) }}
        </UiButton>
      </template>
    </UiBanner>
  </div>
</template>
