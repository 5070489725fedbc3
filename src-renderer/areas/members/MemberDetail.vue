<script setup lang="ts">
import { Copy, FolderOpen } from '@lucide/vue';
import { computed } from 'vue';
import { t } from '../../i18n/text';
import type { MemberFact } from '../../members/cluster-kind';
import type { MemberView } from '../../members/nodes';
import { lookOf } from '../../members/role-look';
import UiEndpoint from '../../ui/UiEndpoint.vue';
import UiIconButton from '../../ui/buttons/UiIconButton.vue';
import { copyAnnounced } from '../../words/announce';
import { headlineOf } from './card-figures';

/** One member in detail: its role, its explanation (slot) and its figures. Slot `end`: beside its name. */
const { view, label, facts } = defineProps<{
  view: MemberView;
  label: string;
  facts: readonly MemberFact[];
}>();
const look = computed(() => lookOf(view));
</script>

<template>
  <section class="flex min-h-0 flex-col gap-3 overflow-y-auto p-3" :aria-label="label">
    <header class="flex items-center gap-2.5">
      <span class="flex size-8 shrink-0 items-center justify-center rounded-full" :class="look.disc">
        <component :is="look.icon" class="size-4" aria-hidden="true" />
      </span>
      <div class="min-w-0 flex-1">
        <!-- The name is inside the component. -->
        <!-- eslint-disable-next-line vuejs-accessibility/heading-has-content -->
        <h3 class="flex text-lg leading-5 font-semibold"><UiEndpoint :text="view.name" /></h3>
        <p class="truncate text-sm" :class="look.text">{{ headlineOf(view) }}</p>
      </div>
      <slot name="end" />
    </header>
    <slot />
    <dl class="grid grid-cols-[auto_minmax(0,1fr)] items-baseline gap-x-3 text-sm">
      <template v-for="fact in facts" :key="`${fact.label} ${fact.value}`">
        <dt class="text-ink-muted">{{ fact.label }}</dt>
        <dd class="flex min-h-6 min-w-0 items-center gap-1">
          <span class="font-mono text-xs break-all select-text">{{ fact.value }}</span>
          <UiIconButton
            v-if="fact.copy"
            size="sm"
            :icon="Copy"
            :label="t(`members.copy.${fact.copy}`)"
            @click="copyAnnounced(fact.value, t(`members.copied.${fact.copy}`))"
          />
          <UiIconButton
            v-if="fact.open"
            size="sm"
            :icon="FolderOpen"
            :label="fact.open.label"
            @click="fact.open.run"
          />
        </dd>
      </template>
    </dl>
  </section>
</template>
