<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { enablesV2, flagsFor } from '@shared/etcd/flags';
import {
  canStepBack,
  compareMinors,
  minorName,
  needsSnapshot,
  panicsAtOldLog,
  updateOf,
} from '@shared/etcd/versions';
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';

/** What to know before a cluster gets etcd `version`. `isBack`: it is the one that the cluster last ran well with. */
const { cluster, version, isBack } = defineProps<{ cluster: Cluster; version: string; isBack: boolean }>();
const written = computed(() => cluster.dataVersion ?? '');
const update = computed(() => updateOf(cluster.dataVersion, version));
const isUp = computed(() => compareMinors(version, written.value) > 0);
const flagChanges = computed(() => (isBack ? [] : flagsFor(cluster.tuning.extraFlags, version).changes));
const notes = computed(() =>
  [
    isUp.value &&
      !canStepBack(version, written.value) &&
      t('local.etcd.final', { from: minorName(written.value) }),
    isUp.value && compareMinors(written.value, '3.4') === 0 && t('local.etcd.writeFirst'),
    needsSnapshot(cluster.dataVersion, version) && t('local.etcd.snapshots'),
    isUp.value && panicsAtOldLog(version) && t('local.etcd.panics', { version }),
    isBack && t('local.etcd.flagsBack', { version }),
  ].filter((note) => note !== false),
);
</script>

<template>
  <UiBanner
    v-if="update.kind === 'advised'"
    tone="warn"
    :title="t('local.etcd.advised', { first: formatList(update.first) })"
    :text="t('local.etcd.advisedWhy', { written, version })"
  />
  <p v-for="note in notes" :key="note" class="text-xs text-ink-muted">{{ note }}</p>
  <UiBanner
    v-if="enablesV2(flagChanges.map(({ from }) => from))"
    tone="warn"
    :title="t('local.etcd.v2', { version })"
    :text="t('local.etcd.v2Why')"
  />
  <UiBanner v-if="flagChanges.length > 0" tone="info" :title="t('local.etcd.flags', { version })">
    <ul class="mt-1 flex flex-col gap-1 break-words select-text">
      <li v-for="{ from, to } in flagChanges" :key="from">
        {{ to === null ? t('local.etcd.flagGone', { from }) : t('local.etcd.flagTo', { from, to }) }}
      </li>
    </ul>
  </UiBanner>
</template>
