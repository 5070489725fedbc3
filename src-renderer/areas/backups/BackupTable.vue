<script setup lang="ts">
import type { ListedBackup } from '@shared/contract/backups';
import { computed, onMounted, ref, shallowRef } from 'vue';
import { connectionName } from '../../connection/connection-name';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiConfirm from '../../ui/overlays/UiConfirm.vue';
import UiMenu from '../../ui/overlays/UiMenu.vue';
import UiBadge from '../../ui/UiBadge.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { announceFailure } from '../../words/announce';
import { formatDateTime, formatNumber, formatBytes } from '../../words/format';
import { useBackupActions } from './backup-actions';
import { useBackups } from './store';

/** Backups, the newest first, each with its actions. */
const { rows, namesCluster } = defineProps<{ rows: readonly ListedBackup[]; namesCluster?: boolean }>();
const backups = useBackups();
onMounted(backups.check);

const FIRST_ROWS = 10;
const MORE_ROWS = 100;
const limit = ref(FIRST_ROWS);
const more = computed(() => Math.min(MORE_ROWS, rows.length - limit.value));

const deleting = shallowRef<ListedBackup | null>(null);
const actions = useBackupActions((backup) => (deleting.value = backup));
const remove = (backup: string) => engine.backups.remove({ backup }).catch(announceFailure);
const clusterOf = ({ connection, isOrphan, name }: ListedBackup) =>
  connection && !isOrphan ? connectionName(connection) : name;
/** A file in the backups folder needs only its name. */
function shortPath({ path }: ListedBackup): string {
  const name = path.replace(/^.*[/\\]/, '');
  return path.slice(0, -name.length - 1) === backups.folder ? name : path;
}
</script>

<template>
  <UiFailure v-if="backups.problem !== null" :error="backups.problem" />
  <div v-if="rows.length > 0" class="overflow-x-auto rounded-md border border-line bg-surface">
    <table class="w-full text-left whitespace-nowrap" :aria-label="t('backups.title')">
      <thead class="text-xs text-ink-muted">
        <tr class="*:px-2 *:py-1 *:font-medium">
          <th scope="col">{{ t('backups.list.taken') }}</th>
          <th v-if="namesCluster" scope="col">{{ t('backups.list.cluster') }}</th>
          <th scope="col" class="text-right">{{ t('backups.list.size') }}</th>
          <th scope="col">{{ t('backups.list.version') }}</th>
          <th scope="col" class="w-full">{{ t('backups.list.file') }}</th>
          <th scope="col">
            <span class="sr-only">{{ t('backups.list.actions') }}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows.slice(0, limit)" :key="row.id" class="border-t border-line *:px-2 *:py-1">
          <th scope="row" class="font-normal tabular-nums">
            <span class="flex items-center gap-2">
              {{ formatDateTime(row.takenAt) }}
              <UiBadge v-if="row.origin === 'schedule'" tone="muted">{{
                t('backups.list.scheduled')
              }}</UiBadge>
              <UiBadge v-if="!row.isCurrent" tone="warn" :data-hint="t('backups.unconfirmedText')">
                {{ t('backups.unconfirmed') }}
              </UiBadge>
              <UiBadge v-if="row.isMissing" tone="danger">{{ t('backups.list.missing') }}</UiBadge>
            </span>
          </th>
          <td v-if="namesCluster">
            <span class="flex items-center gap-2">
              <span class="max-w-56 truncate">{{ clusterOf(row) }}</span>
              <UiBadge v-if="row.isOrphan" tone="muted" :data-hint="t('backups.list.orphanHint')">
                {{ t('backups.list.orphan') }}
              </UiBadge>
            </span>
          </td>
          <td class="text-right tabular-nums">{{ formatBytes(row.bytes) }}</td>
          <td>{{ row.version }}</td>
          <td
            class="max-w-0 min-w-32 truncate font-mono text-xs text-ink-muted select-text"
            :data-hint="row.path"
          >
            {{ shortPath(row) }}
          </td>
          <td>
            <span class="flex items-center justify-end gap-1">
              <UiButton
                size="sm"
                :refusal="actions.disabledReason('open', row)"
                @click="actions.run('open', row)"
              >
                {{ t('backups.action.open') }}
              </UiButton>
              <UiMenu
                size="sm"
                align="end"
                :label="t('backups.list.menu', { time: formatDateTime(row.takenAt) })"
                :items="actions.menu(row)"
              />
            </span>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <p v-else-if="backups.isKnown" class="text-ink-muted">{{ t('backups.list.empty') }}</p>
  <UiButton v-if="more > 0" class="self-start" size="sm" @click="limit += MORE_ROWS">
    {{ t('backups.list.more', { n: formatNumber(more) }, more) }}
  </UiButton>
  <UiConfirm
    v-if="deleting"
    :open="true"
    :title="t('backups.remove.title')"
    :text="t('backups.remove.text', { name: clusterOf(deleting), time: formatDateTime(deleting.takenAt) })"
    :submit="t('backups.remove.submit')"
    @update:open="deleting = null"
    @confirm="remove(deleting.id)"
  >
    <p class="mt-2 font-mono text-xs wrap-anywhere text-ink-muted">{{ deleting.path }}</p>
  </UiConfirm>
</template>
