<script setup lang="ts">
import { CopyPlus, FileArchive, KeyRound, X } from '@lucide/vue';
import { computed } from 'vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import { useAreas } from '../../navigation/area';
import { openArea } from '../../navigation/shown-area';
import UiButton from '../../ui/buttons/UiButton.vue';
import { useSnapshotActions } from './actions';
import { factsOf } from './facts';

/** Takes the place of the cluster view: what the file is, and what fills it. */
const connection = useConnection();
const actions = useSnapshotActions();
const shown = computed(() => (connection.current?.kind === 'snapshot' ? connection.current : null));
const usage = useAreas().find(({ id }) => id === 'usage')?.storageSection;
</script>

<template>
  <div v-if="shown" class="flex flex-col gap-4 p-3">
    <header class="flex flex-wrap items-center gap-2">
      <FileArchive class="size-4 shrink-0 text-ink-muted" aria-hidden="true" />
      <h2 class="mr-auto min-w-0 text-lg font-semibold wrap-anywhere">{{ shown.name }}</h2>
      <UiButton variant="primary" :icon="KeyRound" @click="openArea('keys')">{{
        t('snapshots.showKeys')
      }}</UiButton>
      <UiButton :icon="CopyPlus" @click="actions.run('clone', shown)">{{
        t('snapshots.clone.action')
      }}</UiButton>
      <UiButton :icon="X" @click="actions.run('close', shown)">{{ t('snapshots.close') }}</UiButton>
    </header>
    <section :aria-label="t('snapshots.facts.label')">
      <dl
        class="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 rounded-md border border-line bg-surface p-3 text-sm"
      >
        <template v-for="{ label, value } in factsOf(shown.snapshot)" :key="label">
          <dt class="text-ink-muted">{{ label }}</dt>
          <dd class="wrap-anywhere select-text">{{ value }}</dd>
        </template>
      </dl>
    </section>
    <component :is="usage" v-if="usage" :key="shown.snapshot.id" />
  </div>
</template>
