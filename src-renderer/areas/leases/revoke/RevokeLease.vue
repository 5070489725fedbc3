<script setup lang="ts">
import { leaseText } from '@shared/lease-id';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import { MAX_UNDONE_KEYS } from '@shared/contract/leases';
import { computed, onScopeDispose, ref, shallowRef, useId } from 'vue';
import { announceChange } from '../../../changes/undo';
import ClusterLine from '../../../connection/ClusterLine.vue';
import KubernetesWarning from '../../../connection/KubernetesWarning.vue';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { useMembers } from '../../../members/members';
import NamespaceWarning from '../../../members/NamespaceWarning.vue';
import { engine } from '../../../rpc/engine';
import { readAgainAfterOutage } from '../../../members/outage';
import { asConfirmed } from '../../../rpc/wire';
import UiBanner from '../../../ui/UiBanner.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import WriteCancel from '../../../members/WriteCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useFirstField } from '../../../ui/form/first-field';
import { formatNumber } from '../../../words/format';

/**
 * Counts the keys attached to a lease, and revokes it. Above a hundred keys, or when they cannot be counted,
 * a click is not enough. Remounted for each question.
 */
const { connection, lease } = defineProps<{ connection: ConnectionRef; lease: string }>();
const emit = defineEmits<{ revoked: [] }>();
const open = defineModel<boolean>('open', { required: true });
const members = useMembers();
const form = useId();
useFirstField();

/** Above this many keys, the user must type the number. */
const TYPED_ABOVE = 100;
const name = leaseText(lease);
const abort = new AbortController();
onScopeDispose(() => abort.abort());

/** null while counting. */
const counted = shallowRef<
  (ReadFrom & { readonly keys: number | null; readonly checksum?: number | undefined }) | null
>(null);
const changed = ref(false);
const typed = ref('');
const { busy, error, attempt, conflicted, sender } = useAttempt({ write: { does: 'revoke', name } });

/** What the user must type: the number of keys to be deleted, or the lease when that is unknown; null for nothing. */
const toType = computed(() => {
  if (!counted.value) return null;
  const { keys } = counted.value;
  if (keys === null) return name;
  return keys > TYPED_ABOVE ? String(keys) : null;
});
const canUndo = computed(() => (counted.value?.keys ?? Infinity) <= MAX_UNDONE_KEYS);
const ready = computed(
  () =>
    counted.value !== null &&
    (toType.value === null || typed.value.replace(/[\s,]/g, '').toLowerCase() === toType.value),
);

async function count(): Promise<void> {
  error.value = null;
  try {
    const answer = await engine.leases.countKeys({ connection, id: lease }, { signal: abort.signal });
    counted.value = answer;
  } catch (failure) {
    if (!abort.signal.aborted) error.value = failure;
  }
}
void count();
readAgainAfterOutage(() => (counted.value ? null : error.value), count);

async function confirm(): Promise<void> {
  if (!counted.value || !ready.value) return;
  const { keys, checksum, ...from } = counted.value;
  await attempt(async () => {
    const result = await engine.leases.revoke(
      { connection, id: lease, confirmed: keys, checksum, ...from },
      asConfirmed(sender),
    );
    if (result.kind === 'changed') {
      conflicted(name);
      // The checksum is dropped. Otherwise a client that keeps replacing its key would prevent the revoke.
      counted.value = { keys: result.keys, ...from };
      changed.value = true;
      typed.value = '';
      return;
    }
    open.value = false;
    emit('revoked');
    announceChange(result.change ?? null, {
      title: t('leases.revoke.done', { id: name }),
      text:
        keys === null || members.state?.isProxied
          ? undefined
          : t('leases.revoke.doneText', { n: formatNumber(keys) }, keys),
    });
  }, forget);
}

function forget(): void {
  counted.value = null;
  typed.value = '';
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('leases.revoke.title')"
    :description="t('leases.revoke.text')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <ClusterLine :connection="connection" />
      <KubernetesWarning :connection="connection" revokes />
      <NamespaceWarning />
      <p class="rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs select-text">
        {{ name }}
      </p>
      <UiBanner v-if="changed" tone="warn" :title="t('leases.revoke.changed')" />
      <p role="status" :class="counted ? 'font-medium' : 'text-ink-muted'">
        <template v-if="counted === null">{{ error === null ? t('leases.revoke.counting') : '' }}</template>
        <template v-else-if="counted.keys === null">{{ t('leases.revoke.unknown') }}</template>
        <template v-else>{{
          t(
            members.state?.isProxied ? 'leases.revoke.visible' : 'leases.revoke.count',
            { n: formatNumber(counted.keys) },
            counted.keys,
          )
        }}</template>
      </p>
      <p v-if="counted && counted.keys !== 0" :class="canUndo ? 'text-ink-muted' : 'text-warn'">
        {{ t(canUndo ? 'leases.revoke.undo' : 'leases.revoke.noUndo') }}
      </p>
      <UiField
        v-if="toType !== null"
        v-slot="field"
        :label="
          counted?.keys === null
            ? t('leases.revoke.typeId')
            : t('leases.revoke.typeCount', { n: formatNumber(counted?.keys ?? 0) })
        "
      >
        <UiTextInput ref="first" v-bind="field" v-model="typed" mono />
      </UiField>
      <UiFailure v-if="error !== null" :error="error">
        <template v-if="counted === null" #actions>
          <UiButton size="sm" @click="count">{{ t('leases.revoke.retry') }}</UiButton>
        </template>
      </UiFailure>
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" @leave="open = false" />
      <UiButton variant="danger" type="submit" :form="form" :busy="busy" :disabled="!ready">{{
        t('leases.revoke.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
