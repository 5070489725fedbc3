<script setup lang="ts">
import type { Cluster } from '@shared/contract/local';
import { ROOT } from '@shared/contract/access';
import { computed, ref, shallowRef, useId, watch } from 'vue';
import { t } from '../../../i18n/text';
import { failureOf } from '../../../rpc/failure';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { useFirstField } from '../../../ui/form/first-field';
import UiField from '../../../ui/form/UiField.vue';
import UiPasswordInput from '../../../ui/form/UiPasswordInput.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiDialogCancel from '../../../ui/overlays/UiDialogCancel.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useClusters } from '../state/clusters';

/** Asks who Quorate is in a local cluster that has authentication on. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const open = defineModel<boolean>('open', { required: true });
const clusters = useClusters();
const form = useId();

useFirstField();

const [user, password] = [ref(ROOT), ref('')];
const error = shallowRef<unknown>(null);
const isRefused = computed(() => failureOf(error.value)?.code === 'AUTH_FAILED');
const busy = computed(() => clusters.busy(`sign in ${cluster.id}`));

/** Quorate has made root's password or certificate, so the user need not know one. */
const mayBeEmpty = computed(
  () => user.value === ROOT && ['password', 'mutual-tls'].includes(cluster.security),
);

watch(open, () => ([user.value, password.value, error.value] = [ROOT, '', null]));
watch([user, password], () => (error.value = null));

async function submit(): Promise<void> {
  if (user.value === '' || busy.value) return;
  const done = t('security.signIn.done', { name: cluster.name, user: user.value });
  const outcome = await (mayBeEmpty.value && password.value === ''
    ? clusters.signInAsRoot(cluster.id)
    : clusters.signIn(cluster.id, user.value, password.value));
  if (outcome.ok) {
    open.value = false;
    showToast({ tone: 'ok', title: done });
  } else error.value = outcome.error;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('security.signIn.title', { name: cluster.name })"
    :description="t('security.signIn.text')"
    size="sm"
  >
    <form :id="form" class="flex flex-col gap-4" @submit.prevent="submit">
      <UiField v-slot="field" :label="t('security.credentials.user')" :hint="t('security.signIn.userHint')">
        <UiTextInput v-bind="field" v-model="user" />
      </UiField>
      <UiField
        v-slot="field"
        :label="t('security.credentials.password')"
        :hint="mayBeEmpty ? t('security.signIn.ownHint') : undefined"
        :error="isRefused ? t('security.signIn.refused') : null"
      >
        <UiPasswordInput ref="first" v-bind="field" v-model="password" />
      </UiField>
      <UiFailure v-if="error && !isRefused" :error="error" />
    </form>
    <template #footer>
      <UiDialogCancel :sent="busy" @leave="open = false" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy" :disabled="user === ''">
        {{ t('security.signIn.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
