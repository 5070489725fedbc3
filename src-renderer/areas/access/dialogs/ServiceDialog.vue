<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { Permission } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, reactive, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { choice } from '../../../ui/form/choice';
import UiField from '../../../ui/form/UiField.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { copyAnnounced } from '../../../words/announce';
import { useAccounts } from '../accounts/accounts';
import { roleNameMistake, userNameMistake } from '../fields/names';
import { randomPassword } from '../fields/password';
import { readRange } from '../fields/range-form';
import RangeFields from '../fields/RangeFields.vue';
import { useRangeFormAt } from '../fields/tree-path';
import ServiceEnv from './ServiceEnv.vue';
import type { Write } from './write';
import WriteDialog from './WriteDialog.vue';

/** Makes a role, a user and a password for a prefix, and copies them as .env. It starts at a `path` of the key tree, if it is given one. */
const { connection, path } = defineProps<{ connection: ConnectionRef; path?: Uint8Array }>();
const open = defineModel<boolean>('open', { required: true });
const { accounts, trouble } = useAccounts(connection);
const keys = useRangeFormAt(() => accounts.value, 'prefix', path);
const KINDS: readonly Permission['access'][] = ['read', 'readwrite'];
const form = reactive<{ name: string; access: Permission['access'] }>({
  name:
    (path &&
      toText(path)
        .match(/[\w-]+/g)
        ?.at(-1)) ??
    '',
  access: 'read',
});
/** The name that is being made. It shows up among the users before the answer comes. */
const making = shallowRef<string | null>(null);
const made = shallowRef<{ readonly user: string; readonly env: string; readonly password: string } | null>(
  null,
);

const mistake = computed(() => {
  const name = form.name.trim();
  if (!accounts.value || name === making.value) return null;
  return userNameMistake(accounts.value, name, true) ?? roleNameMistake(accounts.value, name);
});
const write = computed((): Write | null => {
  const [user, read] = [form.name.trim(), readRange(keys.value)];
  if (user === '' || mistake.value !== null || !read.ok) return null;
  const permission = { ...read.range, access: form.access };
  return async (at, sender) => {
    const password = randomPassword();
    making.value = user;
    const { env } = await engine.access
      .addService({ ...at, user, password, permission }, sender)
      .finally(() => (making.value = null));
    made.value = { user, password, env: `${env}ETCDCTL_PASSWORD=${password}\n` };
    await copyAnnounced(made.value.env, t('access.service.copied'));
  };
});
</script>

<template>
  <ServiceEnv v-if="made" v-model:open="open" v-bind="made" :connection="connection" />
  <WriteDialog
    v-else-if="accounts"
    v-model:open="open"
    stays-open
    :connection="connection"
    :accounts="accounts"
    :title="t('access.service.title')"
    :submit="t('access.service.submit')"
    :write="write"
  >
    <UiField v-slot="field" :label="t('access.name')" :hint="t('access.service.nameHint')" :error="mistake">
      <UiTextInput v-bind="field" v-model="form.name" />
    </UiField>
    <RangeFields v-model="keys" is-kind-fixed :connection="connection" :namespace="accounts.namespace" />
    <UiSegmented
      class="self-start"
      v-bind="choice(form, 'access', KINDS, (kind) => t(`access.permission.kind.${kind}`))"
      :label="t('access.permission.allows')"
    />
    <UiBanner
      v-if="!accounts.isAuthEnabled"
      tone="warn"
      :title="t('access.isOff')"
      :text="t('access.notYet')"
    />
  </WriteDialog>
  <UiDialog v-else v-model:open="open" :title="t('access.service.title')">
    <UiFailure v-if="trouble" :error="trouble" />
    <p v-else class="text-ink-muted" role="status">{{ t('access.loading') }}</p>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
    </template>
  </UiDialog>
</template>
