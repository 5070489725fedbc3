<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isIdSearch } from '@shared/lease-id';
import { computed, ref, useId, watch } from 'vue';
import ClusterLine from '../../../connection/ClusterLine.vue';
import KubernetesWarning from '../../../connection/KubernetesWarning.vue';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import NamespaceWarning from '../../../members/NamespaceWarning.vue';
import { engine } from '../../../rpc/engine';
import { asConfirmed } from '../../../rpc/wire';
import UiFailure from '../../../ui/UiFailure.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { useFirstField } from '../../../ui/form/first-field';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { formatNumber } from '../../../words/format';

/** Revokes the leases that a list shows when this opens, once the user has typed their number. */
const { connection, list, search } = defineProps<{
  connection: ConnectionRef;
  list: string;
  search: string;
}>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
useFirstField();

/** null while counting. */
const count = ref<number | null>(null);
const unsearched = ref(0);
const named = computed(() => ({ n: formatNumber(count.value ?? 0), search }));
const typed = ref('');
const ready = computed(() => count.value !== 0 && typed.value.replace(/\D/g, '') === String(count.value));
const { busy, error, attempt } = useAttempt();

/** The keys of the marked leases; null while counting. */
const attached = ref<Awaited<ReturnType<typeof engine.leases.countMarked>> | null>(null);
/** The user is asked again only once, or a steady writer would prevent the revoke. */
const hasChanged = ref(false);
const loss = computed(() => {
  if (!attached.value) return t('leases.revokeShown.counting');
  const { keys, isAll } = attached.value;
  return t(isAll ? 'leases.revokeShown.keys' : 'leases.revokeShown.atLeast', { n: formatNumber(keys) }, keys);
});
let counting = new AbortController();
watch([count, open], async ([marked, isOpen], _before, onCleanup) => {
  if (!marked || !isOpen) return;
  counting = new AbortController();
  onCleanup(() => counting.abort());
  attached.value = null;
  const { signal } = counting;
  const now = await engine.leases.countMarked({ list }, { signal }).catch(() => ({ keys: 0, isAll: false }));
  if (!signal.aborted) attached.value = now;
});

/** Not an attempt, which would lock the dialog: the field that appears could not take the focus. */
async function mark(): Promise<void> {
  count.value = null;
  hasChanged.value = false;
  error.value = null;
  try {
    const marked = await engine.leases.mark({ list });
    count.value = marked.count;
    unsearched.value = marked.unsearched;
  } catch (failure) {
    error.value = failure;
  }
}
void mark();

async function confirm(): Promise<void> {
  if (!ready.value) return;
  await attempt(async () => {
    const [confirmed, { signal }] = [attached.value, counting];
    if (confirmed?.isAll && !hasChanged.value) {
      attached.value = await engine.leases.countMarked({ list }, { signal }).catch((failure: unknown) => {
        if (signal.aborted) return confirmed;
        throw failure;
      });
      hasChanged.value = attached.value.keys > 0 && attached.value.checksum !== confirmed.checksum;
      if (hasChanged.value || signal.aborted) return;
    }
    await engine.leases.revokeMarked({ list }, asConfirmed());
    open.value = false;
  });
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('leases.revokeShown.title')"
    :description="t('leases.revokeShown.text')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <ClusterLine :connection="connection" />
      <KubernetesWarning :connection="connection" revokes />
      <NamespaceWarning />
      <template v-if="count !== null">
        <p role="status" class="font-medium break-words">
          {{ t(search === '' ? 'leases.revokeShown.all' : 'leases.revokeShown.found', named, count) }}
        </p>
        <div v-if="search !== '' && unsearched > 0" class="flex items-start justify-between gap-3">
          <p class="text-warn">
            {{ t('leases.revokeShown.unsearched', { n: formatNumber(unsearched) }, unsearched) }}
          </p>
          <UiButton size="sm" class="shrink-0" @click="mark">{{
            t('leases.revokeShown.countAgain')
          }}</UiButton>
        </div>
        <p v-if="search !== '' && isIdSearch(search)" class="text-warn">
          {{ t('leases.revokeShown.byId', named) }}
        </p>
        <p v-if="count > 0" aria-live="polite" class="font-medium">{{ loss }}</p>
        <p v-if="hasChanged" role="alert" class="text-warn">{{ t('leases.revokeShown.changed') }}</p>
        <UiField v-if="count > 0" v-slot="field" :label="t('leases.revoke.typeCount', named)">
          <UiTextInput ref="first" v-bind="field" v-model="typed" mono />
        </UiField>
      </template>
      <UiFailure v-if="error !== null" :error="error">
        <template #actions>
          <UiButton size="sm" @click="mark">{{ t('leases.revoke.retry') }}</UiButton>
        </template>
      </UiFailure>
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="danger" type="submit" :form="form" :busy="busy" :disabled="!ready">{{
        t('leases.revoke.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
