<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import PlaceLink from '../../../navigation/PlaceLink.vue';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiBadge from '../../../ui/UiBadge.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useAccounts } from '../accounts/accounts';
import FirstRows from '../fields/FirstRows.vue';
import { readRange } from '../fields/range-form';
import RangeFields from '../fields/RangeFields.vue';
import { useRangeFormAt } from '../fields/tree-path';

/** Who may read and write a key, a prefix or a range. It starts at a `path` of the key tree, if it is given one. */
const { connection, path, isFolder } = defineProps<{
  connection: ConnectionRef;
  path?: Uint8Array;
  isFolder?: boolean;
}>();
const open = defineModel<boolean>('open', { required: true });
const { accounts, trouble } = useAccounts(connection);
const keys = useRangeFormAt(() => accounts.value, path && !isFolder ? 'key' : 'prefix', path);
const { state: holders } = useLiveOf(
  () => {
    const read = readRange(keys.value);
    return accounts.value && read.ok ? read.range : null;
  },
  (range, signal) => engine.access.holders({ connection, range }, { signal }),
);
const verbs = ['read', 'write'] as const;
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t(keys.kind === 'key' ? 'access.holders.ofKey' : 'access.holders.ofKeys')"
  >
    <div class="flex min-h-72 flex-col gap-3">
      <UiFailure v-if="trouble" tone="warn" :error="trouble" />
      <p v-else-if="!accounts" class="text-ink-muted" role="status">{{ t('access.loading') }}</p>
      <template v-if="accounts">
        <RangeFields v-model="keys" :connection="connection" :namespace="accounts.namespace" />
        <UiBanner
          v-if="!accounts.isAuthEnabled"
          tone="warn"
          :title="t('access.holders.anyone')"
          :text="t('access.notYet')"
        />
        <UiBanner v-else-if="!accounts.isComplete" tone="info" :title="t('access.onlyOwn')" />
        <FirstRows
          v-if="holders"
          v-slot="{ row }"
          :title="t('access.user.list')"
          :rows="holders"
          :none="t('access.holders.nobody')"
        >
          <PlaceLink
            area="access"
            :parts="{ user: row.user }"
            :title="t('access.user.title', { name: row.user })"
            @click="open = false"
            >{{ row.user }}</PlaceLink
          >
          <span class="min-w-0 flex-1 truncate text-xs text-ink-muted">{{
            t('access.holders.through', { roles: formatList(row.roles) }, row.roles.length)
          }}</span>
          <template v-for="verb in verbs" :key="verb">
            <UiBadge v-if="row[verb] !== 'none'" :tone="row[verb] === 'all' ? 'accent' : 'neutral'">{{
              t(row[verb] === 'all' ? `access.holders.all.${verb}` : `access.holders.part.${verb}`)
            }}</UiBadge>
          </template>
        </FirstRows>
      </template>
    </div>
    <template #footer>
      <UiButton @click="open = false">{{ t('access.done') }}</UiButton>
    </template>
  </UiDialog>
</template>
