<script setup lang="ts">
import { KeyRound } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { provideReadOnly } from '../../actions/use-actions';
import { nameOf } from '../../connection/choice';
import { t } from '../../i18n/text';
import FirstConnection from '../../members/FirstConnection.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import { useConnection } from '../../connection/current';
import { formatNumber } from '../../words/format';
import KeyBrowser from './KeyBrowser.vue';
import { usePast } from './view/past';
import { useKeys } from './view/store';
import UnsavedEdits from './unsaved/UnsavedEdits.vue';

/** The keys of the connection that the window shows, as they are or as they were at a revision. */
const connection = useConnection();
const keys = useKeys();
const past = usePast();
const PastBar = defineAsyncComponent(() => import('./history/PastBar.vue'));
const SnapshotBar = defineAsyncComponent(() => import('./snapshot/SnapshotBar.vue'));
provideReadOnly(() => past.revision && t('history.past.readOnly', { revision: formatNumber(past.revision) }));
</script>

<template>
  <div v-if="connection.ref && keys.connection && keys.view" class="flex h-full flex-col">
    <SnapshotBar v-if="connection.snapshot" :snapshot="connection.snapshot" />
    <PastBar
      v-if="past.revision !== null"
      :key="nameOf(connection.ref)"
      :connection="connection.ref"
      :revision="past.revision"
    />
    <div class="min-h-0 flex-1">
      <KeyBrowser :key="nameOf(keys.connection)" :connection="keys.connection" :view="keys.view" />
    </div>
  </div>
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
