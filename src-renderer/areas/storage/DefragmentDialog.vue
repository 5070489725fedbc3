<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defragmentOrder, mayForce } from '@shared/etcd/space';
import { computed, ref, shallowRef } from 'vue';
import { usePendingActions } from '../../actions/pending-actions';
import ClusterLine from '../../connection/ClusterLine.vue';
import { t } from '../../i18n/text';
import { useStorage } from '../../members/storage';
import { engine } from '../../rpc/engine';
import { asConfirmed } from '../../rpc/wire';
import UiBadge from '../../ui/UiBadge.vue';
import UiFailure from '../../ui/UiFailure.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { formatBytes } from '../../words/format';
import { defragmentNotes, gainText } from './words';

/** Shows the gain and the order of the members, and starts the defragmentation. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const emit = defineEmits<{ started: [job: string]; close: [] }>();
const storage = useStorage();
const underWay = usePendingActions();

const order = computed(() => defragmentOrder(storage.state?.members ?? []));
const hindrance = computed(() => storage.state?.hindrance ?? null);
const isForceOffered = computed(() => storage.state !== null && mayForce(storage.state));
const isForced = ref(false);
const force = computed(() => isForceOffered.value && isForced.value);
const isReady = computed(() => order.value.length > 0 && (hindrance.value === null || force.value));
const error = shallowRef<unknown>(null);

async function defragment(): Promise<void> {
  const input = { connection, clusterId: storage.state?.clusterId, force: force.value };
  const outcome = await underWay.act('defragment', () => engine.storage.defragment(input, asConfirmed()));
  if (outcome.ok) emit('started', outcome.value.job);
  else error.value = outcome.error;
}
</script>

<template>
  <UiDialog :open="true" :title="t('storage.defragment.title')" @update:open="emit('close')">
    <div class="flex flex-col gap-3">
      <ClusterLine :connection="connection" />
      <template v-if="storage.state && order.length > 0">
        <p class="font-medium">{{ gainText(order) }}</p>
        <table class="w-full text-right tabular-nums">
          <thead class="text-xs text-ink-muted">
            <tr>
              <th scope="col" class="pb-1 text-left font-medium">{{ t('storage.defragment.member') }}</th>
              <th scope="col" class="pb-1 font-medium">{{ t('storage.defragment.now') }}</th>
              <th scope="col" class="pb-1 font-medium">{{ t('storage.defragment.after') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr
              v-for="{ memberId, name, isLeader, size, inUse } in order"
              :key="memberId"
              class="border-t border-line"
            >
              <th scope="row" class="py-1 text-left font-normal wrap-anywhere">
                {{ name }} <UiBadge v-if="isLeader" tone="muted">{{ t('storage.leader') }}</UiBadge>
              </th>
              <td>{{ formatBytes(size) }}</td>
              <td>{{ t('storage.part.about', { size: formatBytes(inUse) }) }}</td>
            </tr>
          </tbody>
        </table>
        <p v-for="note in defragmentNotes(storage.state)" :key="note" class="text-ink-muted">{{ note }}</p>
      </template>
      <UiFailure v-if="error ?? storage.error ?? hindrance" :error="error ?? storage.error ?? hindrance" />
      <p v-else-if="order.length === 0" class="text-ink-muted" role="status">{{ t('storage.asking') }}</p>
      <UiSwitch v-if="isForceOffered" v-model="isForced" :label="t('storage.defragment.force')" />
    </div>
    <template #footer>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton
        :variant="force ? 'danger' : 'primary'"
        :disabled="!isReady"
        :busy="underWay.busy('defragment')"
        @click="defragment"
      >
        {{ t('storage.defragment.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
