<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { useId } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import ClusterLine from '../../../connection/ClusterLine.vue';
import WriteCancel from '../../../members/WriteCancel.vue';
import { asConfirmed } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import type { Write } from './write';

/**
 * The frame of every dialog that changes users or roles. It names the cluster, so its write counts as confirmed. The write goes
 * only to the cluster that `accounts` were read from.
 */
const { connection, accounts, title, submit, write, destroys, staysOpen } = defineProps<{
  connection: ConnectionRef;
  accounts: Accounts;
  title: string;
  /** The label of the button that writes. */
  submit: string;
  /** Null while the form is not complete. */
  write: Write | null;
  destroys?: boolean;
  /** Whether the owner shows a result after the write. */
  staysOpen?: boolean;
}>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const { busy, error, attempt, sender, isClosed } = useAttempt();
const at = { connection: presentOf(connection), ...accounts.from };

async function send(): Promise<void> {
  const run = write;
  if (!run) return;
  await attempt(async () => {
    await run(at, asConfirmed(sender));
    if (!staysOpen && !isClosed()) open.value = false;
  });
}
</script>

<template>
  <UiDialog v-model:open="open" :title="title">
    <form :id="form" class="flex flex-col gap-3 wrap-anywhere" novalidate @submit.prevent="send">
      <ClusterLine :connection="connection" />
      <slot />
      <UiFailure v-if="error !== null" :error="error" />
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" @leave="open = false" />
      <UiButton
        :variant="destroys ? 'danger' : 'primary'"
        type="submit"
        :form="form"
        :busy="busy"
        :disabled="write === null && !busy"
        >{{ submit }}</UiButton
      >
    </template>
  </UiDialog>
</template>
