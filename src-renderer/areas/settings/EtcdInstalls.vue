<script setup lang="ts">
import { Copy, HardDriveDownload, RotateCw, Trash2 } from '@lucide/vue';
import type { EtcdInstall } from '@shared/contract/toolchain';
import { ref, shallowRef } from 'vue';
import { t } from '../../i18n/text';
import { useColumns } from '../../lists/columns';
import { useHeldList } from '../../lists/held-list';
import { useFollowedRow } from '../../lists/followed-row';
import ListView from '../../lists/ListView.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import type { MenuItem } from '../../ui/overlays/menu';
import UiMenu from '../../ui/overlays/UiMenu.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { useToolchain } from '../../toolchain/toolchain';
import { copyAnnounced } from '../../words/announce';
import { columnsOfInstalls, type InstallColumn, installCell, installProblem } from './install-columns';

/** The etcd binaries that were found, in order of preference. */
const toolchain = useToolchain();

/** Why the latest scan or removal failed; null when it did not. */
const refused = shallowRef<unknown>(null);

const scanning = ref(false);
async function rescan(): Promise<void> {
  scanning.value = true;
  refused.value = null;
  try {
    await toolchain.rescan();
  } catch (error) {
    refused.value = error;
  } finally {
    scanning.value = false;
  }
}

/** Px. */
const ROW = 24;
const TITLES = 27;
/** More are scrolled to. */
const MAX_SHOWN = 10;
const cellOf = (install: EtcdInstall, column: InstallColumn) =>
  installCell(install, column, toolchain.state?.preferred ?? null);
const columns = useColumns('installs', columnsOfInstalls);
const list = useHeldList(() => toolchain.installs, columns, cellOf);
const active = useFollowedRow(list, ({ path }) => path);

const copyPath = ({ path }: EtcdInstall) => copyAnnounced(path, t('toolchain.pathCopied'));
const menuOf = (install: EtcdInstall): readonly MenuItem[] => [
  {
    kind: 'item',
    id: 'copy',
    label: t('toolchain.copyPath'),
    icon: Copy,
    run: () => void copyPath(install),
  },
  ...(install.source === 'app' ? [removal(install)] : []),
];
function removal(install: EtcdInstall): MenuItem {
  const isUsed = install.clusters.length > 0;
  return {
    kind: 'item',
    id: 'remove',
    label: t('toolchain.remove'),
    icon: Trash2,
    danger: true,
    disabled: isUsed,
    hint: isUsed ? t('toolchain.inUse') : undefined,
    run: () => ask(install),
  };
}

const doomed = shallowRef<EtcdInstall | null>(null);
const asking = ref(false);
const removing = ref(false);
function ask(install: EtcdInstall): void {
  doomed.value = install;
  refused.value = null;
  asking.value = true;
}
async function remove(): Promise<void> {
  if (!doomed.value) return;
  removing.value = true;
  try {
    await toolchain.remove(doomed.value.path);
    asking.value = false;
  } catch (error) {
    refused.value = error;
  } finally {
    removing.value = false;
  }
}
</script>

<template>
  <div class="flex flex-col gap-1">
    <div class="flex items-center justify-between">
      <h3 class="text-sm font-medium text-ink-muted">{{ t('toolchain.installed') }}</h3>
      <UiButton size="sm" variant="ghost" :icon="RotateCw" :busy="scanning" @click="rescan">
        {{ t('toolchain.rescan') }}
      </UiButton>
    </div>
    <UiFailure v-if="refused && !asking" :error="refused" />
    <UiFailure v-if="toolchain.error && !toolchain.state" :error="toolchain.error" />
    <template v-else-if="toolchain.installs.length > 0">
      <div
        class="overflow-hidden rounded-md border border-line bg-surface"
        :style="{ height: `${TITLES + ROW * Math.min(toolchain.installs.length, MAX_SHOWN)}px` }"
      >
        <ListView
          v-model:active="active"
          :list="list"
          role="grid"
          :label="t('toolchain.installed')"
          :columns="columns"
          :cell-of="cellOf"
          :copy-row="copyPath"
          :menu-of="menuOf"
          :row-height="ROW"
        >
          <template #row="{ row: install, columns: shown }">
            <div v-if="install" class="relative h-full">
              <div class="list-row h-full pr-8! text-sm">
                <span
                  v-for="column in shown"
                  :key="column"
                  class="cell"
                  :class="[
                    column === 'version' || column === 'path' ? 'font-mono text-xs' : 'text-ink-muted',
                    column === 'use' && install.problem ? 'text-danger' : '',
                  ]"
                  :title="column === 'path' ? install.path : undefined"
                  >{{ cellOf(install, column).text }}</span
                >
              </div>
              <span class="absolute top-0 right-0 flex h-full items-center bg-surface">
                <UiMenu
                  :label="t('toolchain.actions', { name: cellOf(install, 'version').text })"
                  :items="menuOf(install)"
                  align="end"
                  size="sm"
                />
              </span>
            </div>
          </template>
        </ListView>
      </div>
      <template v-for="install in toolchain.installs" :key="install.path">
        <!-- The user's own have theirs below their paths. -->
        <p v-if="install.problem && install.source !== 'settings'" class="text-sm break-words text-danger">
          {{ installProblem(install) }}
        </p>
      </template>
    </template>
    <div
      v-else-if="toolchain.state"
      class="flex gap-3 rounded-md border border-dashed border-line-strong bg-surface p-4"
    >
      <HardDriveDownload class="mt-0.5 size-5 shrink-0 text-ink-faint" aria-hidden="true" />
      <div>
        <p class="font-medium">{{ t('toolchain.none') }}</p>
        <p class="text-ink-muted">{{ t('toolchain.noneText') }}</p>
      </div>
    </div>
    <div v-else class="h-16 animate-pulse rounded-md border border-line bg-surface"></div>
    <UiDialog
      v-model:open="asking"
      size="sm"
      :title="t('toolchain.removeTitle', { version: doomed?.version ?? '' })"
      :description="t('toolchain.removeText')"
    >
      <p class="font-mono text-xs break-all text-ink-muted">{{ doomed?.path }}</p>
      <UiFailure v-if="refused" class="mt-3" :error="refused" />
      <template #footer>
        <UiButton @click="asking = false">{{ t('toolchain.keep') }}</UiButton>
        <UiButton variant="danger" :busy="removing" @click="remove">{{ t('toolchain.removeNow') }}</UiButton>
      </template>
    </UiDialog>
  </div>
</template>
