<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { measures, type UsageRow, type UsageScan } from '@shared/contract/usage';
import { computed, useTemplateRef } from 'vue';
import { t } from '../../i18n/text';
import { openPlace } from '../../navigation/open-place';
import PlaceLink from '../../navigation/PlaceLink.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { shortenedToEnd } from '../../words/format';
import { partsOf } from './figures';
import { useOpenedFolder } from './opened-folder';
import UsageTable from './UsageTable.vue';
import UsageTreemap from './UsageTreemap.vue';

/** One folder of a scan as a treemap and a table, with the way down and back up. */
const { connection, scan } = defineProps<{ connection: ConnectionRef; scan: UsageScan }>();
const { opened, folder, error, enter, goUpTo, rankBy } = useOpenedFolder(connection, () => scan);

const options = computed(() => measures.map((value) => ({ value, label: t(`usage.measure.${value}`) })));
const by = computed({
  get: (): string => opened.value.by,
  set: (name) => rankBy(measures.find((each) => each === name) ?? 'bytes'),
});
const crumbs = computed(() => {
  const { trail } = opened.value;
  const names = trail.map((path, at) =>
    shortenedToEnd(toText(path.subarray(trail[at - 1]?.length ?? 0)), 60),
  );
  return [t('usage.top'), ...names];
});
const nav = useTemplateRef<HTMLElement>('nav');

function open(row: UsageRow): void {
  if (!row.isFolder) {
    openPlace({ area: 'keys', connection, parts: partsOf(row) });
    return;
  }
  enter(row.path);
  // The button that had the focus goes with its row.
  nav.value?.focus({ preventScroll: true });
}
</script>

<template>
  <div class="flex flex-col gap-2">
    <div class="flex flex-wrap items-center gap-x-3 gap-y-2 text-sm">
      <nav
        ref="nav"
        tabindex="-1"
        class="flex min-w-0 flex-wrap items-center outline-none"
        :aria-label="t('usage.trail')"
      >
        <template v-for="(name, at) in crumbs" :key="at">
          <ChevronRight v-if="at > 0" class="size-3.5 text-ink-faint" aria-hidden="true" />
          <button
            type="button"
            class="h-6 rounded-sm px-1 hover:bg-hover"
            :class="[
              at > 0 ? 'font-mono' : '-ml-1',
              at === crumbs.length - 1 ? 'font-medium' : 'text-ink-muted',
            ]"
            :aria-current="at === crumbs.length - 1 ? 'location' : undefined"
            @click="goUpTo(at)"
          >
            {{ name }}
          </button>
        </template>
      </nav>
      <PlaceLink
        v-if="folder"
        area="keys"
        :parts="partsOf({ path: folder.path, isFolder: true })"
        :title="t('usage.open')"
        >{{ t('usage.open') }}</PlaceLink
      >
      <UiSegmented v-model="by" class="ml-auto" :options="options" :label="t('usage.rankBy')" />
    </div>
    <UiFailure v-if="error" :error="error" />
    <div v-if="folder" class="grid gap-4 xl:grid-cols-2">
      <UsageTreemap :folder="folder" :by="folder.by" :is-estimate="scan.isEstimate" @open="open" />
      <UsageTable
        :folder="folder"
        :by="folder.by"
        :is-estimate="scan.isEstimate"
        @open="open"
        @rank="rankBy"
      />
    </div>
  </div>
</template>
