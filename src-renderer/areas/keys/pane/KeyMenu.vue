<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import { useKeyActions } from '../actions/key-actions';
import { kindOfKey } from '../view/paths';
import { useKeys } from '../view/store';

/** More actions on an open key, and on the folder that its path may also be. */
const { path, exists } = defineProps<{ path: Uint8Array; exists: boolean }>();
const emit = defineEmits<{ reload: [] }>();
const keys = useKeys();
const actions = useKeyActions({ reload: () => emit('reload') });

const items = computed(() => {
  const kind = kindOfKey(path, keys.view?.delimiters.value ?? []);
  return actions.menuWithout({ kind, path, exists }, ['watch', 'copyKey']);
});
</script>

<template>
  <UiMenu :label="t('keys.key.more')" :items="items" align="end" />
</template>
