<script setup lang="ts">
import type { ClusterFileSummary } from '@shared/contract/cluster-files';
import { computed } from 'vue';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { formatNumber } from '../../words/format';

/** What a cluster file describes. What it does not have is left out. */
const { summary } = defineProps<{ summary: ClusterFileSummary }>();

const facts = computed(() => {
  const { name, nodes, etcd, security, hasAuth, keys, imports, users, roles, extraFlags } = summary;
  const all = [
    ['name', name],
    ['nodes', formatNumber(nodes)],
    ['etcd', etcd ?? t('clusterFiles.open.defaultEtcd')],
    [
      'security',
      hasAuth && security === 'none' ? t('security.name.password') : t(`security.name.${security}`),
    ],
    ['extraFlags', extraFlags.join(' ')],
    ['keys', keys > 0 ? formatNumber(keys) : ''],
    ['imports', formatList(imports)],
    ['users', formatList(users)],
    ['roles', formatList(roles)],
  ] as const;
  return all.flatMap(([id, value]) => (value ? { id, label: t(`clusterFiles.facts.${id}`), value } : []));
});
</script>

<template>
  <dl class="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 rounded-md border border-line bg-sunken px-3 py-2">
    <template v-for="{ id, label, value } in facts" :key="id">
      <dt class="text-ink-muted">{{ label }}</dt>
      <dd class="max-h-24 overflow-auto wrap-anywhere" translate="no">{{ value }}</dd>
    </template>
  </dl>
</template>
