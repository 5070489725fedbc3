<script setup lang="ts">
import { Copy, Eye } from '@lucide/vue';
import { MASK } from '@shared/values/secrets';
import { computed, ref } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiToggle from '../../../ui/buttons/UiToggle.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { copyAnnounced } from '../../../words/announce';

/** The .env of a new service. This is the only time its password can be seen. */
const { user, env, password } = defineProps<{ user: string; env: string; password: string }>();
const open = defineModel<boolean>('open', { required: true });
const isShown = ref(false);
const text = computed(() => (isShown.value ? env : env.replace(password, MASK)));
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('access.service.done', { user })"
    :description="t('access.service.doneText')"
  >
    <pre
      class="rounded-md border border-line bg-canvas p-2 font-mono text-xs wrap-anywhere whitespace-pre-wrap select-text"
      >{{ text }}</pre>
    <template #footer>
      <UiButton :icon="Copy" @click="copyAnnounced(env, t('access.service.copied'))">{{
        t('access.service.copy')
      }}</UiButton>
      <UiToggle
        v-model="isShown"
        class="mr-auto"
        :icon="Eye"
        :label="t('access.service.show')"
        :hint="t('access.service.showHint')"
      />
      <UiButton variant="primary" @click="open = false">{{ t('access.done') }}</UiButton>
    </template>
  </UiDialog>
</template>
