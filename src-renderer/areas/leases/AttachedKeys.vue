<script setup lang="ts">
import { toText } from '@shared/bytes';
import { leaseText } from '@shared/lease-id';
import type { AttachedKey, AttachedQuery } from '@shared/contract/leases';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed } from 'vue';
import { toWriteIn } from '../../connection/needs';
import { writeRefusal } from '../../connection/refusal';
import { t } from '../../i18n/text';
import { useStoppedCluster } from '../../members/stopped';
import { engine } from '../../rpc/engine';
import { useList } from '../../rpc/list';
import PlaceLink from '../../navigation/PlaceLink.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiVirtualList from '../../ui/list/UiVirtualList.vue';
import KeyText from '../../values/KeyText.vue';
import { withMarks } from '../../values/key-text';
import { formatBytes, formatNumber } from '../../words/format';

/** The keys attached to a lease. */
const { connection, lease } = defineProps<{ connection: ConnectionRef; lease: string }>();

const list = useList<AttachedQuery, AttachedKey>(engine.leases.attached, () => ({ connection, id: lease }));
const { length, version, error, failure } = list;
/** A lease that is gone is reported above; here it would appear twice. */
const trouble = computed(() => (failure.value?.code === 'LEASE_NOT_FOUND' ? null : error.value));

/** Whether all of a key was sent, so that it can be opened. */
function isWhole(row: AttachedKey | undefined): boolean {
  return row !== undefined && row.size === row.key.length;
}
/** A key as text; for a very long one, its start and its length. */
function text(row: AttachedKey | undefined): string {
  if (!row) return '';
  const shown = toText(row.key);
  return row.size > row.key.length ? `${shown}… (${formatBytes(row.size)})` : shown;
}
/** The list of leases says that the cluster is stopped. */
const stopped = useStoppedCluster();
</script>

<template>
  <section class="flex min-h-0 flex-1 flex-col border-t border-line" :aria-label="t('leases.keys.label')">
    <h3 class="flex h-7 shrink-0 items-center gap-2 px-3 text-sm font-medium text-ink-muted">
      {{ t('leases.keys.title') }}
      <span v-if="version > 0" class="font-normal text-ink-faint">{{ formatNumber(length) }}</span>
      <PlaceLink
        v-if="writeRefusal(toWriteIn()) === null"
        area="keys"
        :parts="{ 'new-with-lease': leaseText(lease) }"
        :title="t('leases.keys.newHint')"
        class="ml-auto"
        >{{ t('leases.keys.new') }}</PlaceLink
      >
    </h3>
    <UiFailure v-if="trouble !== null && !stopped" class="m-3" tone="warn" :error="trouble" />
    <p v-else-if="trouble === null && version > 0 && length === 0" class="px-3 pb-3 text-sm text-ink-muted">
      {{ t('leases.keys.none') }}
    </p>
    <div v-if="length > 0" class="min-h-0 flex-1">
      <UiVirtualList role="grid" :length="length" :row-height="24" :label="t('leases.keys.label')">
        <template #row="{ index }">
          <div
            class="flex h-full items-center px-3 font-mono text-xs whitespace-pre"
            :title="withMarks(text(list.row(index)))"
          >
            <KeyText v-slot="{ text: name }" :text="text(list.row(index))" one-line>
              <PlaceLink
                v-if="isWhole(list.row(index))"
                area="keys"
                :parts="{ key: text(list.row(index)) }"
                :title="t('keys.key.open')"
                class="inline-block leading-6"
                >{{ name }}</PlaceLink
              >
              <template v-else>{{ name }}</template>
            </KeyText>
          </div>
        </template>
      </UiVirtualList>
    </div>
  </section>
</template>
