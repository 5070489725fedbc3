<script setup lang="ts">
import { Plug } from '@lucide/vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { useSnippetActions } from './actions';

const [actions, connection] = [useSnippetActions(), useConnection()];
function open(): void {
  if (connection.current) actions.run('connect', connection.current);
}
</script>

<template>
  <UiButton :icon="Plug" :data-hint="t('snippets.connect.hint')" @click="open">{{
    t('snippets.connect.button')
  }}</UiButton>
</template>
