<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import { openLink } from './links';
import { useTerminals } from './open-terminals';

/** Asks before a link opens, and shows where it leads. A program can conceal any part of a link's text. */
const { wishes } = useTerminals();
const open = computed({
  get: () => wishes.follow !== null,
  set: (on) => {
    if (!on) wishes.follow = null;
  },
});
/** As the browser understands it, so that letters which only look like others show. */
const address = computed(() =>
  wishes.follow !== null && URL.canParse(wishes.follow) ? new URL(wishes.follow).href : '',
);
/** Shown by itself, because a long user name can push it out of view. Its end says who owns it. */
const host = computed(() => address.value && new URL(address.value).host.slice(-260));

function follow(): void {
  openLink(address.value);
  open.value = false;
}
</script>

<template>
  <UiDialog v-model:open="open" size="sm" :title="t('terminal.follow.title')">
    <p>{{ t('terminal.follow.text') }}</p>
    <p class="mt-2 font-medium break-all select-text">{{ host }}</p>
    <p class="mt-1 max-h-32 overflow-y-auto font-mono text-xs break-all text-ink-muted select-text">
      {{ address }}
    </p>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" :disabled="address === ''" @click="follow">
        {{ t('terminal.follow.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
