<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';
import type { Component } from 'vue';
import UiColourMark from './UiColourMark.vue';
import UiEndpoint from './UiEndpoint.vue';

interface Tab {
  readonly id: string;
  readonly label: string;
  readonly icon?: Component | undefined;
  /** CSS colour of a mark before the label. */
  readonly mark?: string | undefined;
  /** More about the tab, as its hint. */
  readonly hint?: string | undefined;
}

/** Tabs; the slot named after a tab's id is its panel. Slot `end`: content at the right of the row of tabs. */
const { tabs, label } = defineProps<{
  tabs: readonly Tab[];
  label: string;
}>();
const model = defineModel<string>({ required: true });
</script>

<template>
  <TabsRoot v-model="model" class="flex min-h-0 flex-1 flex-col">
    <div class="flex shrink-0 items-center border-b border-line pr-1">
      <TabsList :aria-label="label" class="flex gap-1 px-2">
        <TabsTrigger
          v-for="tab in tabs"
          :key="tab.id"
          :value="tab.id"
          :data-hint="tab.hint"
          class="-mb-px flex h-8 items-center gap-1.5 border-b-2 border-transparent px-2 text-sm text-ink-muted hover:text-ink focus-visible:-outline-offset-2 data-[state=active]:border-accent data-[state=active]:text-ink"
        >
          <component :is="tab.icon" v-if="tab.icon" class="size-3.5" aria-hidden="true" />
          <UiColourMark v-if="tab.mark" :colour="tab.mark" />
          <span class="flex max-w-52"><UiEndpoint :text="tab.label" /></span>
        </TabsTrigger>
      </TabsList>
      <div class="ml-auto flex items-center gap-1"><slot name="end" /></div>
    </div>
    <TabsContent
      v-for="tab in tabs"
      :key="tab.id"
      :value="tab.id"
      class="min-h-0 flex-1 overflow-hidden outline-none focus-visible:-outline-offset-2"
    >
      <slot :name="tab.id" />
    </TabsContent>
  </TabsRoot>
</template>
