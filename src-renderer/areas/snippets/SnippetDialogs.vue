<script setup lang="ts">
import { defineAsyncComponent } from 'vue';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { asked, useSnippetActions } from './actions';

/** The area's dialogs and commands. */
const ConnectDialog = defineAsyncComponent(() => import('./ConnectDialog.vue'));
const ExportDialog = defineAsyncComponent(() => import('./ExportDialog.vue'));
const [actions, connection] = [useSnippetActions(), useConnection()];
registerCommands(() => actions.commands(t('snippets.group'), connection.current));
</script>

<template>
  <ConnectDialog v-if="asked?.about === 'connect'" :connection="asked.connection" @close="asked = null" />
  <ExportDialog
    v-else-if="asked?.connection.kind === 'local'"
    :cluster="asked.connection.cluster"
    @close="asked = null"
  />
</template>
