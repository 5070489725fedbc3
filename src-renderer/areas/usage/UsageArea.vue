<script setup lang="ts">
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import UiFailure from '../../ui/UiFailure.vue';

/** What the area shows. */
const { state, error } = useLive((signal) => engine.usage.watch({}, { signal }));
</script>

<template>
  <UiFailure v-if="error" class="m-3" :error="error" />
  <p v-else-if="state" class="p-3">{{ t('usage.since', { since: state.since }) }}</p>
</template>
