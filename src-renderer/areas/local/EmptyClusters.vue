<script setup lang="ts">
import { Cable, Plus } from '@lucide/vue';
import { DEFAULT_SIZE } from '@shared/local/defaults';
import { runCommand } from '../../actions/commands';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import { useRemotes } from '../../connection/remotes';
import { useToolchain } from '../../toolchain/toolchain';
import { useClusters } from './state/clusters';
import NoEtcd from '../../toolchain/NoEtcd.vue';
import RingSketch from './RingSketch.vue';

/** No cluster yet: one button makes one, another connects to one that runs elsewhere. Without an etcd, that is offered first. */
const clusters = useClusters();
const remotes = useRemotes();
const toolchain = useToolchain();
</script>

<template>
  <section class="flex flex-col items-center justify-center gap-4 p-6 text-center">
    <RingSketch />
    <div class="max-w-[520px]">
      <h2 class="text-xl font-semibold">{{ t('local.empty.title') }}</h2>
      <p class="mt-1.5 text-ink-muted">{{ t('local.empty.text') }}</p>
    </div>
    <div
      v-if="toolchain.ready === false"
      class="w-full max-w-[460px] rounded-lg border border-line bg-surface p-4 text-left"
    >
      <NoEtcd />
    </div>
    <div v-else class="flex flex-wrap justify-center gap-2">
      <UiButton
        variant="primary"
        :icon="Plus"
        :busy="clusters.busy('create')"
        @click="void clusters.createWithDefaults(DEFAULT_SIZE)"
      >
        {{ t('local.empty.create') }}
      </UiButton>
      <UiButton @click="clusters.openCreate()">{{ t('local.empty.customise') }}</UiButton>
      <UiButton @click="runCommand('clusterFiles.open')">{{ t('clusterFiles.open.command') }}</UiButton>
    </div>
    <div
      class="mt-4 flex w-full max-w-[660px] flex-wrap items-center gap-x-4 gap-y-2 rounded-lg border border-line-strong bg-surface px-4 py-3 text-left"
    >
      <div class="min-w-0 flex-1 basis-56">
        <h3 class="font-semibold">{{ t('local.empty.elsewhere') }}</h3>
        <p class="text-ink-muted">{{ t('local.empty.elsewhereText') }}</p>
      </div>
      <UiButton
        class="border-accent! text-accent!"
        :icon="Cable"
        @click="remotes.asking = { about: 'create' }"
      >
        {{ t('local.empty.connect') }}
      </UiButton>
    </div>
  </section>
</template>
