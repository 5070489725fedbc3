<script setup lang="ts">
import { Trash2 } from '@lucide/vue';
import type { KeptFolder } from '@shared/contract/local';
import { computed, ref, shallowRef, watch } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatDateTime, formatBytes } from '../../../words/format';
import { useClusters } from '../state/clusters';

/** The section of the Storage tab with the data that restores and recoveries of a local cluster have kept. */
const clusters = useClusters();
const folders = shallowRef<readonly KeptFolder[]>([]);
const failure = shallowRef<unknown>(null);
let reads = 0;

async function read(): Promise<void> {
  const [cluster, own] = [clusters.current?.id, ++reads];
  try {
    const found = cluster === undefined ? [] : await engine.local.keptFolders({ cluster });
    if (own === reads) [folders.value, failure.value] = [found, null];
  } catch (error) {
    if (own === reads) failure.value = error;
  }
}
// A restore adds folders, and a node takes its own along when it is removed.
watch([() => clusters.current?.busy, () => clusters.current?.nodes.length], read, { immediate: true });

const sizeOf = (some: readonly KeptFolder[]) => formatBytes(some.reduce((sum, { size }) => sum + size, 0));
const nameOf = ({ node, folder }: KeptFolder) => `${node}/${folder}`;
const refusal = computed(() => {
  const cluster = clusters.current;
  return cluster && (cluster.busy !== null || clusters.busy(`kept ${cluster.id}`))
    ? t('local.kept.busy')
    : null;
});

const doomed = shallowRef<readonly KeptFolder[]>([]);
const isAsking = ref(false);
function ask(some: readonly KeptFolder[]): void {
  doomed.value = some;
  isAsking.value = true;
}
async function remove(): Promise<void> {
  if (clusters.current) await clusters.deleteKept(clusters.current.id, doomed.value);
  await read();
}
</script>

<template>
  <section
    v-if="folders.length > 0 || failure"
    :aria-label="t('local.kept.title')"
    class="flex flex-col gap-2"
  >
    <div class="flex items-center gap-3">
      <h3 class="text-sm font-semibold">{{ t('local.kept.title') }}</h3>
      <span class="flex-1 text-ink-muted">{{ sizeOf(folders) }}</span>
      <UiButton v-if="folders.length > 1" size="sm" :icon="Trash2" :refusal="refusal" @click="ask(folders)">
        {{ t('local.kept.deleteAll') }}
      </UiButton>
    </div>
    <p class="text-xs text-ink-muted">{{ t('local.kept.text') }}</p>
    <UiFailure v-if="failure" :error="failure" />
    <table v-else class="w-full text-left" :aria-label="t('local.kept.title')">
      <thead class="text-xs text-ink-muted">
        <tr>
          <th scope="col" class="py-1 font-medium">{{ t('local.kept.folder') }}</th>
          <th scope="col" class="font-medium">{{ t('local.kept.since') }}</th>
          <th scope="col" class="text-right font-medium">{{ t('local.kept.size') }}</th>
          <td class="w-12" />
        </tr>
      </thead>
      <tbody>
        <tr v-for="each in folders" :key="each.path" class="border-t border-line">
          <th scope="row" class="font-mono text-xs font-normal select-text" :data-hint="each.path">
            {{ nameOf(each) }}
          </th>
          <td>{{ formatDateTime(each.keptAt) }}</td>
          <td class="text-right tabular-nums">{{ formatBytes(each.size) }}</td>
          <td class="py-0.5 text-right">
            <UiIconButton
              size="sm"
              :icon="Trash2"
              :label="t('local.kept.deleteOne', { folder: nameOf(each) })"
              :refusal="refusal"
              @click="ask([each])"
            />
          </td>
        </tr>
      </tbody>
    </table>
    <UiConfirm
      v-model:open="isAsking"
      :title="t('local.kept.ask', { folder: doomed.map(nameOf).join(), n: doomed.length }, doomed.length)"
      :text="t('local.kept.askText', { size: sizeOf(doomed) })"
      :submit="t('local.kept.submit')"
      @confirm="remove"
    />
  </section>
</template>
