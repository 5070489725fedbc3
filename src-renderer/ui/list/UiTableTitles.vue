<script setup lang="ts" generic="Id extends string">
import { RovingFocusGroup } from 'reka-ui';
import type { Column, ColumnsLook, Sort } from './columns';
import UiColumnTitle from './UiColumnTitle.vue';

/**
 * The titles of a `data-table`, which sort and resize as those above a list do. They are one tab stop. The column that
 * names the rows stays in view.
 */
const { columns, look, sort } = defineProps<{
  columns: readonly Column<Id>[];
  look: ColumnsLook;
  sort: Sort<Id> | null;
}>();
const emit = defineEmits<{ sort: [id: Id]; resize: [id: Id, width: number | null] }>();

function orderOf({ id }: Column<Id>): 'ascending' | 'descending' | undefined {
  if (sort?.by !== id) return undefined;
  return sort.descending ? 'descending' : 'ascending';
}
</script>

<template>
  <thead>
    <RovingFocusGroup as-child orientation="horizontal">
      <tr class="group/header">
        <th
          v-for="column in columns"
          :key="column.id"
          scope="col"
          :aria-sort="orderOf(column)"
          :class="column.names ? 'left-0 z-3! border-r border-r-line' : ''"
        >
          <UiColumnTitle
            :column="column"
            :sort="sort"
            :style="look.widths[column.id] === undefined ? {} : { width: `${look.widths[column.id]}px` }"
            @sort="emit('sort', column.id)"
            @resize="(width) => emit('resize', column.id, width)"
          />
        </th>
      </tr>
    </RovingFocusGroup>
  </thead>
</template>
