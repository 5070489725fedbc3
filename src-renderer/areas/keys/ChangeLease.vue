<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue, LeaseChoice } from '@shared/contract/keys';
import { leaseText } from '@shared/lease-id';
import { computed, ref, shallowRef, useId, watch } from 'vue';
import { announceChange } from '../../changes/undo';
import ClusterLine from '../../connection/ClusterLine.vue';
import KubernetesWarning from '../../connection/KubernetesWarning.vue';
import { failureSentence } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import WriteCancel from '../../members/WriteCancel.vue';
import { useAttempt } from '../../actions/attempt';
import { engine } from '../../rpc/engine';
import { failureOf } from '../../rpc/failure';
import { asConfirmed } from '../../rpc/wire';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { showToast } from '../../ui/overlays/toast';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import KeyText from '../../values/KeyText.vue';
import { formatNumber } from '../../words/format';
import LeaseFields from './lease/LeaseFields.vue';
import { useLeaseInput } from './lease/lease-input';
import { fieldOfFailure } from './drafts/create-form';
import { guardOf } from './drafts/drafts';

/**
 * Attaches a key to another lease, a new one, or none. etcd has no call for that: the key's value is written again, and only if it
 * is unchanged. Remounted for each question.
 */
const { connection, of } = defineProps<{ connection: ConnectionRef; of: KeyValue }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const { busy, error, attempt, conflicted, sender } = useAttempt({
  write: { does: 'changeLease', name: toText(of.key) },
});

const current = shallowRef(of);
const isChanged = ref(false);
const newLease = computed(() => {
  const { lease } = current.value;
  if (lease === of.lease) return undefined;
  return lease === null
    ? t('keys.changeLease.hasNone')
    : t('keys.changeLease.hasLease', { lease: leaseText(lease) });
});
const { text, ttl, ttlError, lease } = useLeaseInput(of.lease === null ? '' : leaseText(of.lease));
watch(text, () => (error.value = null));
const isFieldWrong = computed(() => fieldOfFailure(error.value) === 'lease');
const fieldError = computed(() => {
  if (isFieldWrong.value) return failureSentence(error.value);
  return lease.value.ok ? null : t('keys.create.leaseInvalid');
});

async function submit(): Promise<void> {
  if (ttlError.value !== null) return;
  await attempt(async () => {
    if (typeof ttl.value === 'number') await attachToNew(ttl.value);
    else if (lease.value.ok) await attach(lease.value.lease);
  }, reread);
}

/** If this fails, the next attempt is refused too, and reads again. */
async function reread(): Promise<void> {
  const answer = await engine.keys.get({ connection, key: of.key, revision: null }).catch(() => null);
  if (answer?.current) current.value = answer.current;
  else if (answer) closeAsGone();
}

function closeAsGone(): void {
  open.value = false;
  showToast({ tone: 'warn', title: t('keys.key.isGone') });
}

/** Each try grants its own lease, so that the key gets the whole time. */
async function attachToNew(seconds: number): Promise<void> {
  const { id } = await engine.leases.grant({ connection, ttl: seconds, id: null }, asConfirmed(sender));
  // If this fails, the empty lease runs out by itself.
  const takeBack = () =>
    engine.leases.revoke({ connection, id, confirmed: 0 }, asConfirmed()).catch(() => undefined);
  try {
    if (!(await attach({ kind: 'lease', id }))) void takeBack();
  } catch (failure) {
    // After other failures the write may still arrive, and revoking would delete the key.
    if (failureOf(failure)?.code === 'PERMISSION_DENIED') void takeBack();
    throw failure;
  }
}

/** Returns whether the key was written. */
async function attach(to: LeaseChoice): Promise<boolean> {
  const { key, value } = current.value;
  const result = await engine.keys.put(
    { connection, key, value, lease: to, guard: guardOf(current.value) },
    asConfirmed(sender),
  );
  if (result.kind === 'conflict' && result.current) {
    conflicted(toText(key));
    current.value = result.current;
    isChanged.value = true;
    return false;
  }
  if (result.kind === 'conflict') {
    closeAsGone();
    return false;
  }
  open.value = false;
  announceChange(result.change ?? null, { title: t('contents.leaseChanged', { key: toText(key) }) });
  return true;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="t('keys.changeLease.title')">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <ClusterLine :connection="connection" />
      <KubernetesWarning :connection="connection" />
      <p class="max-h-32 overflow-y-auto font-mono text-xs break-all select-text">
        <KeyText :text="toText(of.key)" />
      </p>
      <LeaseFields
        v-model="text"
        v-model:ttl="ttl"
        :hint="t('keys.create.leaseHint')"
        :error="fieldError"
        :ttl-hint="t('contents.ttl.hint')"
        :ttl-error="ttlError"
      />
      <UiBanner
        v-if="isChanged"
        tone="warn"
        :title="t('keys.changeLease.changed', { revision: formatNumber(current.modRevision) })"
        :text="newLease"
      />
      <UiFailure v-if="error && !isFieldWrong" :error="error" />
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" @leave="open = false" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy">{{
        t('keys.changeLease.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
