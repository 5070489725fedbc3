<script setup lang="ts">
import { RotateCw, Square } from '@lucide/vue';
import type { RecordProblem, UnreadableState } from '@shared/contract/local';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { useClusters } from './state/clusters';

/** Which clusters of this machine cannot be shown, why, and what to do about it. */
const clusters = useClusters();
const connection = useConnection();
/** Also above a remote cluster: they have no entry of their own that the user could choose. */
const unreadable = computed(() => clusters.state?.unreadable ?? []);
const hasLostRecord = computed(() =>
  unreadable.value.some(({ problem: { kind } }) => ['damaged', 'outdated', 'missing'].includes(kind)),
);

const named = (nodes: UnreadableState['nodes']) =>
  formatList(nodes.map(({ name, pid }) => t('local.unreadable.node', { name, pid: String(pid) })));
const stop = (folder: string) => void clusters.stopUnreadable(folder);

function sentence(problem: RecordProblem): string {
  switch (problem.kind) {
    case 'newer':
      return t('local.unreadable.newer', { ...problem });
    case 'damaged':
      return problem.field === ''
        ? t('local.unreadable.damaged', { ...problem })
        : t('local.unreadable.damagedField', { ...problem });
    case 'other-cluster':
      return t('local.unreadable.otherCluster', { ...problem });
    case 'outdated':
      return t('local.unreadable.outdated', { ...problem });
    case 'missing':
      return t('local.unreadable.missing');
    case 'gone':
      return t('local.unreadable.gone');
    case 'link':
      return t('local.unreadable.link', { ...problem });
    case 'unread':
      return t('local.unreadable.unread', { ...problem });
  }
}
</script>

<template>
  <div v-if="unreadable.length > 0" class="shrink-0 px-3 pt-3">
    <UiBanner
      tone="warn"
      :title="t('local.unreadable.title', {}, unreadable.length)"
      :text="t('local.unreadable.text')"
    >
      <ul class="mt-1 flex flex-col gap-1 break-words select-text">
        <li v-for="{ folder, problem, nodes, keepRunning } in unreadable" :key="folder">
          <span class="font-mono text-xs break-all">{{ folder }}</span>
          <p>{{ sentence(problem) }}</p>
          <div v-if="nodes.length > 0" class="mt-1 flex flex-wrap items-center gap-2">
            <p>
              {{
                t(
                  keepRunning ? 'local.unreadable.kept' : 'local.unreadable.runs',
                  { nodes: named(nodes) },
                  nodes.length,
                )
              }}
            </p>
            <UiButton size="sm" :icon="Square" :busy="clusters.busy(`stop ${folder}`)" @click="stop(folder)">
              {{ t('local.unreadable.stop') }}
            </UiButton>
          </div>
        </li>
      </ul>
      <p v-if="hasLostRecord" class="mt-1">{{ t('local.unreadable.rescue') }}</p>
      <template #actions>
        <UiButton size="sm" :icon="RotateCw" :busy="clusters.busy('reload')" @click="clusters.reload()">
          {{ t('local.unreadable.reload') }}
        </UiButton>
      </template>
    </UiBanner>
  </div>
  <UiFailure v-if="clusters.error && !connection.remote" class="m-3" :error="clusters.error" />
</template>
