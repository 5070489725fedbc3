<script setup lang="ts">
import { type ConfiguredHost, sshSignIns } from '@shared/contract/routes';
import { computed, ref } from 'vue';
import PathField from '../../../app/PathField.vue';
import { t } from '../../../i18n/text';
import UiCombobox from '../../../ui/form/UiCombobox.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import { addressText, readSshAddress } from '../../../connection/route-addresses';
import type { HostField, HostForm, RouteField } from './route-form';
import SecretField from './SecretField.vue';

/** One SSH host: its address, and how to sign in there. */
const { label, place, configured, bySystem, saved, errors } = defineProps<{
  label: string;
  place: HostField;
  /** The hosts of `~/.ssh/config`. */
  configured: readonly ConfiguredHost[];
  /** Whether the system's ssh signs in, which leaves only the address to type. */
  bySystem: boolean;
  /** The fields whose secret the engine has. */
  saved: ReadonlySet<string>;
  errors: Readonly<Partial<Record<RouteField, string>>>;
}>();
const host = defineModel<HostForm>({ required: true });

function change(part: Partial<HostForm>): void {
  host.value = { ...host.value, ...part };
}

const search = ref('');
const options = computed(() =>
  configured
    .filter(({ alias, hostName }) =>
      `${alias} ${hostName}`.toLowerCase().includes(search.value.toLowerCase()),
    )
    .slice(0, 100)
    .map((each) => ({ value: each.alias, label: each.alias, hint: whereIs(each) })),
);
function whereIs({ hostName, port, user }: ConfiguredHost): string {
  return addressText({ host: hostName, port: port === 22 ? null : port, user });
}

const hint = computed(() => {
  const typed = readSshAddress(host.value.address);
  const known = configured.find(({ alias }) => alias === typed?.host);
  if (!typed || !known) return undefined;
  if (known.needsSystemSsh && !bySystem) return t('routes.ssh.needsSystem');
  const address = whereIs({ ...known, user: typed.user || known.user, port: typed.port ?? known.port });
  return known.jumps.length > 0
    ? t('routes.ssh.configuredJumps', { address, jumps: known.jumps.join(' → ') })
    : t('routes.ssh.configured', { address });
});

const signIns = computed(() =>
  sshSignIns.map((value) => ({ value, label: t(`routes.ssh.signIns.${value}`) })),
);
function chooseSignIn(chosen: string): void {
  const signIn = sshSignIns.find((each) => each === chosen);
  // A passphrase must not be sent to the host as a password.
  if (signIn && signIn !== host.value.signIn) change({ signIn, secret: '' });
}
const isPassword = computed(() => host.value.signIn === 'password');
</script>

<template>
  <div class="grid grid-cols-[3fr_2fr_2fr] gap-x-3 gap-y-3" role="group" :aria-label="label">
    <UiField
      v-slot="field"
      :class="bySystem && 'col-span-3'"
      :label="label"
      :hint="hint"
      :error="errors[place]"
      :data-field="place"
    >
      <UiCombobox
        v-bind="field"
        mono
        below
        :completes="options.length === 0"
        :options="options"
        :list-label="t('routes.ssh.hosts')"
        :placeholder="t('routes.ssh.hostPlaceholder')"
        :model-value="host.address"
        @update:model-value="(address) => change({ address })"
        @search="(text) => (search = text ?? '')"
        @choose="(address) => change({ address })"
      />
    </UiField>
    <template v-if="!bySystem">
      <UiField v-slot="{ id }" :label="t('routes.ssh.signIn')">
        <UiSelect
          :id="id"
          :label="t('routes.ssh.signIn')"
          :options="signIns"
          :model-value="host.signIn"
          @update:model-value="chooseSignIn"
        />
      </UiField>
      <SecretField
        v-if="host.signIn !== 'agent'"
        :data-field="`${place}.secret`"
        :label="isPassword ? t('routes.ssh.password') : t('routes.ssh.passphrase')"
        :placeholder="isPassword ? undefined : t('routes.ssh.passphrasePlaceholder')"
        :is-saved="saved.has(`${place}.secret`)"
        :error="errors[`${place}.secret`]"
        :model-value="host.secret"
        @update:model-value="(secret) => change({ secret })"
      />
      <PathField
        v-if="host.signIn === 'key'"
        class="col-span-3"
        :label="t('routes.ssh.keyFile')"
        :placeholder="t('routes.ssh.keyFilePlaceholder')"
        :model-value="host.keyFile"
        @update:model-value="(keyFile) => change({ keyFile })"
      />
    </template>
  </div>
</template>
