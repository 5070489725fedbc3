<script setup lang="ts">
import { MAX_ENDPOINTS, type RemoteConnection } from '@shared/contract/connections';
import { onePerMember } from '@shared/contract/members';
import type { TriedAddress } from '@shared/contract/membership';
import { computed, onScopeDispose, reactive, shallowRef } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { failureSentence } from '../../../i18n/failure-text';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { useMembers } from '../../../members/members';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { saveEndpoints } from '../../../connection/save-endpoints';

/** Shows the addresses of the members that are not asked, and adds the chosen ones. Only then do they get the password. */
const { remote } = defineProps<{ remote: RemoteConnection }>();
const emit = defineEmits<{ close: [] }>();
const members = useMembers();
const { busy, error, attempt } = useAttempt();

const tried = shallowRef<readonly TriedAddress[] | null>(null);
const chosen = reactive(new Set<string>());
const closed = new AbortController();
onScopeDispose(() => closed.abort());
engine.members
  .tryAddresses({ connection: { kind: 'remote', id: remote.id } }, { signal: closed.signal })
  .then(show, (failure: unknown) => (error.value = failure));

/** Chooses one address of each member that answers. A connection that uses TLS gets no plain one unless the user says so. */
function show(addresses: readonly TriedAddress[]): void {
  tried.value = addresses.filter(({ endpoint }) => !remote.endpoints.includes(endpoint));
  const isSecure = (endpoint: string) => endpoint.startsWith('https:');
  const good = tried.value.filter(
    ({ endpoint, outcome }) =>
      outcome.kind === 'answers' && (isSecure(endpoint) || !remote.endpoints.some(isSecure)),
  );
  for (const { endpoint } of onePerMember(good)) chosen.add(endpoint);
}

const rows = computed(() =>
  (tried.value ?? []).map(({ memberId, endpoint, outcome }) => {
    const member = members.state?.health.members.find(({ id }) => id === memberId)?.name ?? memberId;
    return {
      endpoint,
      label: t('membership.endpoints.label', { member, endpoint }),
      hint:
        outcome.kind === 'failed'
          ? failureSentence(outcome.failure)
          : t(`membership.endpoints.${outcome.kind}`),
      isOther: outcome.kind === 'other',
    };
  }),
);
const plain = computed(() => [...chosen].filter((endpoint) => endpoint.startsWith('http:')));
const areTooMany = computed(() => remote.endpoints.length + chosen.size > MAX_ENDPOINTS);
const warnsOfPlain = computed(
  () =>
    plain.value.length > 0 &&
    (remote.user !== null || remote.endpoints.some((url) => url.startsWith('https:'))),
);

function add(): void {
  void attempt(async () => {
    await saveEndpoints(remote, [...new Set([...remote.endpoints, ...chosen])], { sendSavedPassword: true });
    showToast({ tone: 'ok', title: t('membership.endpoints.added', {}, chosen.size) });
    emit('close');
  });
}
</script>

<template>
  <UiDialog
    open
    :title="t('membership.endpoints.title', { name: remote.name })"
    :description="t('membership.endpoints.text')"
    @update:open="emit('close')"
  >
    <div class="flex flex-col gap-3">
      <p v-if="tried === null && error === null" class="text-ink-muted" role="status">
        {{ t('membership.endpoints.trying') }}
      </p>
      <p v-else-if="tried?.length === 0">{{ t('membership.endpoints.none') }}</p>
      <UiSwitch
        v-for="{ endpoint, label, hint, isOther } in rows"
        :key="label"
        class="wrap-anywhere"
        :model-value="chosen.has(endpoint) && !isOther"
        :label="label"
        :hint="hint"
        :disabled="isOther"
        @update:model-value="$event ? chosen.add(endpoint) : chosen.delete(endpoint)"
      />
      <p v-if="remote.user !== null && rows.length > 0">
        {{ t('membership.endpoints.password', { user: remote.user }) }}
      </p>
      <p v-if="warnsOfPlain" class="text-warn">
        {{ t('membership.endpoints.plain', { endpoints: formatList(plain) }, plain.length) }}
      </p>
      <p v-if="areTooMany && !busy" class="text-warn">
        {{ t('membership.endpoints.tooMany', { n: MAX_ENDPOINTS }) }}
      </p>
      <UiFailure v-if="error !== null" :error="error" />
    </div>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="emit('close')" />
      <UiButton variant="primary" :disabled="chosen.size === 0 || areTooMany" :busy="busy" @click="add">
        {{ t('membership.endpoints.submit', {}, chosen.size) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
