<script setup lang="ts">
import type { RemoteConnection } from '@shared/contract/connections';
import { type MembersState, mixedEndpoints } from '@shared/contract/members';
import { computed } from 'vue';
import { usePendingActions } from '../../actions/pending-actions';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiBanner from '../../ui/UiBanner.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import { showToast } from '../../ui/overlays/toast';
import { figureText } from '../../members/figures';
import { saveEndpoints } from '../../connection/save-endpoints';

/** Shown when the endpoints of a connection lead to different clusters: which they are, so that the user chooses one. */
const { connection, state } = defineProps<{ connection: RemoteConnection; state: MembersState }>();
const { busy, run } = usePendingActions();

const mixed = computed(() => mixedEndpoints(state.clusters ?? []));
/** Those that can be chosen. */
const clusters = computed(() =>
  (state.clusters ?? [])
    .filter(({ endpoints }) => !endpoints.some((each) => mixed.value.includes(each)))
    .map(({ clusterId, endpoints }, index) => {
      const rows = state.rows.filter(({ endpoint }) => endpoints.includes(endpoint));
      const status = rows.find((row) => row.status !== null)?.status;
      return {
        key: `${index} ${clusterId}`,
        title: t('connections.remote.clusters.id', { id: clusterId }),
        endpoints,
        isDown: rows.every((row) => row.failure?.code === 'ENDPOINT_UNREACHABLE'),
        facts: status
          ? t('connections.remote.clusters.facts', {
              members: formatList([...new Set(rows.map(({ name }) => name))]),
              revision: figureText(status.revision),
              version: status.version,
            })
          : '',
      };
    }),
);
/** Whether the IDs do not tell them apart, which needs an explanation. */
const isSame = computed(() => {
  const ids = (state.clusters ?? []).map(({ clusterId }) => clusterId);
  return new Set(ids).size < ids.length;
});

function save(endpoints: readonly string[]): Promise<boolean> {
  return run(`use ${connection.id}`, () => saveEndpoints(connection, endpoints));
}
async function use(endpoints: readonly string[]): Promise<void> {
  if (!(await save(endpoints))) return;
  const named = { name: connection.name, endpoints: formatList(endpoints) };
  showToast({ tone: 'ok', title: t('connections.remote.clusters.used', named) });
}
</script>

<template>
  <section class="flex flex-col items-center justify-center gap-4 overflow-y-auto p-6">
    <div class="w-full max-w-[640px]">
      <UiBanner
        v-if="mixed.length > 0"
        tone="danger"
        :title="t('connections.remote.clusters.mixed', { endpoints: formatList(mixed) }, mixed.length)"
        :text="t('connections.remote.clusters.mixedText')"
      />
      <UiBanner
        v-else
        tone="danger"
        :title="t('connections.remote.clusters.title')"
        :text="t('connections.remote.clusters.text')"
      >
        <p v-if="isSame" class="text-ink-muted">{{ t('connections.remote.clusters.same') }}</p>
      </UiBanner>
      <ul
        v-if="clusters.length > 0"
        class="mt-3 divide-y divide-line rounded-lg border border-line bg-surface"
      >
        <li v-for="each in clusters" :key="each.key" class="flex items-center gap-3 px-3 py-2.5">
          <div class="min-w-0 flex-1">
            <p class="font-medium break-all">{{ each.title }}</p>
            <p
              v-for="endpoint in each.endpoints"
              :key="endpoint"
              class="font-mono text-sm break-all select-text"
            >
              {{ endpoint }}
            </p>
            <p v-if="each.facts" class="text-ink-muted">{{ each.facts }}</p>
            <p v-if="each.isDown" class="text-danger">{{ t('connections.remote.dead') }}</p>
          </div>
          <UiButton :busy="busy(`use ${connection.id}`)" @click="use(each.endpoints)">
            {{ t('connections.remote.clusters.use') }}
          </UiButton>
        </li>
      </ul>
    </div>
    <div class="flex gap-2">
      <UiButton
        v-if="mixed.length > 0"
        :busy="busy(`use ${connection.id}`)"
        @click="save(connection.endpoints)"
        >{{ t('connections.remote.clusters.reconnect') }}</UiButton
      >
      <slot />
    </div>
  </section>
</template>
