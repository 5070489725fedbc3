<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSource } from '@shared/contract/sources';
import { computed, onScopeDispose, useId } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { openReview } from '../../../changes/review';
import ClusterLine from '../../../connection/ClusterLine.vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { asConfirmed } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import LeaseFields from './LeaseFields.vue';
import { useLeaseInput } from './lease-input';

/** Asks for the lease of the picked keys, and opens the review. A new lease that no key gets runs out by itself. */
const { connection, source, count } = defineProps<{
  connection: ConnectionRef;
  source: ConnectionSource;
  count: number;
}>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const { text, ttl, ttlError, lease } = useLeaseInput();
const { busy, error, attempt } = useAttempt();
const title = computed(() => t('selection.lease.title', { n: formatNumber(count) }, count));
const closed = new AbortController();
onScopeDispose(() => closed.abort());

function review(id: string | null): void {
  open.value = false;
  openReview({ title: title.value, request: { kind: 'lease', source, lease: id } });
}

async function submit(): Promise<void> {
  const [seconds, typed] = [ttl.value, lease.value];
  if (ttlError.value !== null) return;
  if (typeof seconds === 'number') await attempt(() => reviewNew(seconds));
  else if (typed.ok) review(typed.lease.kind === 'lease' ? typed.lease.id : null);
}

async function reviewNew(seconds: number): Promise<void> {
  const { id } = await engine.leases.grant(
    { connection, ttl: seconds, id: null },
    asConfirmed({ signal: closed.signal }),
  );
  review(id);
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="title">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <ClusterLine :connection="connection" />
      <LeaseFields
        v-model="text"
        v-model:ttl="ttl"
        :hint="t('selection.lease.hint')"
        :error="lease.ok ? null : t('keys.create.leaseInvalid')"
        :ttl-hint="t('selection.lease.ttlHint')"
        :ttl-error="ttlError"
      />
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">{{
        t('selection.review')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
