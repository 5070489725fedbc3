<script setup lang="ts">
import { KeyRound } from '@lucide/vue';
import { t } from '../../i18n/text';
import FirstConnection from '../../members/FirstConnection.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import { useConnection } from '../../connection/current';
import KeyBrowser from './KeyBrowser.vue';
import { useKeys } from './view/store';
import UnsavedEdits from './unsaved/UnsavedEdits.vue';

/** The keys of the connection that the window shows. */
const connection = useConnection();
const keys = useKeys();
</script>

<template>
  <KeyBrowser
    v-if="keys.connection && keys.view"
    :key="keys.id ?? ''"
    :connection="keys.connection"
    :view="keys.view"
  />
  <div v-else-if="connection.ready" class="flex h-full flex-col">
    <UiEmpty
      class="min-h-0 flex-1"
      :icon="KeyRound"
      :title="t('keys.empty.noCluster')"
      :text="t('keys.empty.noClusterText')"
    >
      <template #actions>
        <FirstConnection />
      </template>
    </UiEmpty>
    <UnsavedEdits />
  </div>
</template>
