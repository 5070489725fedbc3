<script setup lang="ts">
import { ArrowDown, ArrowUpRight, Folder } from '@lucide/vue';
import { type Measure, measures, type UsageFolder, type UsageRow } from '@shared/contract/usage';
import { t } from '../../i18n/text';
import PlaceLink from '../../navigation/PlaceLink.vue';
import KeyText from '../../values/KeyText.vue';
import { figureOf, nameOf, partsOf } from './figures';
import UsageLink from './UsageLink.vue';

/** A folder's rows with all their amounts, largest first by one of them. */
const { folder, by, isEstimate } = defineProps<{ folder: UsageFolder; by: Measure; isEstimate: boolean }>();
const emit = defineEmits<{ open: [row: UsageRow]; rank: [by: Measure] }>();
</script>

<template>
  <div class="max-h-72 min-w-0 self-start overflow-auto rounded-md border border-line bg-surface">
    <table class="data-table" :aria-label="t('usage.table')">
      <thead>
        <tr>
          <th scope="col" class="w-full">{{ t('usage.name') }}</th>
          <th
            v-for="measure in measures"
            :key="measure"
            scope="col"
            class="num"
            :aria-sort="measure === by ? 'descending' : undefined"
          >
            <button
              type="button"
              class="inline-flex h-6 items-center gap-1 rounded-sm hover:text-ink"
              :class="measure === by ? 'text-ink' : ''"
              :data-hint="t(`usage.hint.${measure}`)"
              @click="emit('rank', measure)"
            >
              <ArrowDown v-if="measure === by" class="size-3" aria-hidden="true" />{{
                t(`usage.measure.${measure}`)
              }}
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in folder.rows" :key="index">
          <td class="max-w-0 min-w-36">
            <div v-if="row.isFolder" class="flex items-center gap-1.5">
              <button
                type="button"
                class="flex h-6 min-w-0 items-center gap-1.5 rounded-sm font-mono hover:underline"
                @click="emit('open', row)"
              >
                <Folder class="size-3.5 shrink-0 text-ink-muted" aria-hidden="true" />
                <KeyText class="overflow-hidden text-ellipsis" :text="nameOf(row, folder.path)" one-line />
              </button>
              <PlaceLink
                area="keys"
                class="grid size-6 shrink-0 place-content-center"
                :parts="partsOf(row)"
                :title="t('usage.open')"
                :aria-label="t('usage.openNamed', { name: nameOf(row) })"
                ><ArrowUpRight class="size-3.5" aria-hidden="true"
              /></PlaceLink>
            </div>
            <div v-else class="truncate pl-5"><UsageLink :row="row" :folder="folder.path" /></div>
          </td>
          <td v-for="measure in measures" :key="measure" class="num">
            {{ figureOf(row, measure, isEstimate) }}
          </td>
        </tr>
        <tr v-if="folder.rest" class="text-ink-muted">
          <td>{{ t('usage.rest') }}</td>
          <td v-for="measure in measures" :key="measure" class="num">
            {{ figureOf(folder.rest, measure, isEstimate) }}
          </td>
        </tr>
      </tbody>
      <tfoot>
        <tr class="sticky bottom-0 bg-sunken font-medium">
          <td class="border-b-0!">{{ t('usage.total') }}</td>
          <td v-for="measure in measures" :key="measure" class="num border-b-0!">
            {{ figureOf(folder.total, measure, isEstimate) }}
          </td>
        </tr>
      </tfoot>
    </table>
  </div>
</template>
