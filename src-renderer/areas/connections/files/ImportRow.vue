<script setup lang="ts">
import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionSettings, FileEntry } from '@shared/contract/connection-files';
import { computed } from 'vue';
import { failureText } from '../../../i18n/failure-text';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiBadge from '../../../ui/UiBadge.vue';
import CheckRow from './CheckRow.vue';
import { summaryOf } from './summary';

/** A connection of an imported file, and what becomes of it. */
const { entry, checked, failure } = defineProps<{
  entry: FileEntry;
  checked: boolean;
  /** Why it could not be saved. */
  failure: FailureValue | null;
}>();
const emit = defineEmits<{ toggle: []; review: [settings: ConnectionSettings] }>();

const name = computed(() => {
  const isLeftOut = entry.kind === 'invalid' || (entry.savedAs !== null && !checked);
  return isLeftOut ? entry.name || t('connections.import.unnamed') : entry.settings.name;
});

const note = computed(() => {
  if (entry.kind === 'invalid') return null;
  if (entry.savedAs !== null) return t('connections.import.savedAs', { name: entry.savedAs });
  const isRenamed = entry.name !== '' && entry.name !== entry.settings.name;
  return isRenamed ? t('connections.import.renamed', { name: entry.name }) : null;
});

const warning = computed(() => {
  if (failure) return failureText(failure).what;
  if (entry.kind === 'invalid')
    return entry.field === '' ? t('connections.import.noConnection') : t('connections.import.invalid', entry);
  if (entry.savedAs !== null) return null;
  if (entry.kind === 'incomplete') return failureText(entry.failure).what;
  const { route, tls } = entry.settings;
  if (entry.kind === 'ready') return tls.skipVerify ? t('connections.import.unverified') : null;
  const program = tls.preset ? 'sudo' : route.kind === 'kubectl' ? 'kubectl' : 'ssh';
  return t('connections.import.runs', { program });
});
</script>

<template>
  <CheckRow :name="name" :checked="entry.kind === 'ready' ? checked : null" @toggle="emit('toggle')">
    <p v-if="entry.kind !== 'invalid'">{{ summaryOf(entry.settings) }}</p>
    <p v-if="note" class="text-ink">{{ note }}</p>
    <p v-if="warning" :class="failure ? 'text-danger' : 'text-warn'">{{ warning }}</p>
    <template v-if="entry.kind !== 'invalid' && (checked || entry.savedAs === null)" #end>
      <UiBadge v-if="entry.kind === 'ready' && !failure" tone="muted">
        {{ t(`guards.access.${entry.settings.access}`) }}
      </UiBadge>
      <UiButton
        v-else-if="entry.kind !== 'ready'"
        size="sm"
        :aria-label="t('connections.import.reviewOne', { name })"
        @click="emit('review', entry.settings)"
      >
        {{ t('connections.import.review') }}
      </UiButton>
    </template>
  </CheckRow>
</template>
