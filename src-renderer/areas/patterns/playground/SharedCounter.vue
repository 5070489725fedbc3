<script setup lang="ts">
import { Database } from '@lucide/vue';
import type { Pattern, ResourceState } from '@shared/contract/playground';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiSwitch from '../../../ui/form/UiSwitch.vue';
import { usePlaygrounds } from '../state/playgrounds';

/** What the holders write to, and whether two of them ever overlapped. */
const { pattern, resource } = defineProps<{ pattern: Pattern; resource: ResourceState }>();
const playgrounds = usePlaygrounds();
const lost = computed(() => resource.accepted - resource.counter);
</script>

<template>
  <section
    class="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 rounded-lg border bg-surface px-2.5 py-2"
    :class="lost > 0 ? 'border-danger' : 'border-line'"
    :aria-label="t('playground.resource.title')"
  >
    <h3 class="flex items-center gap-1.5 font-semibold" :data-hint="t('playground.resource.hint')">
      <Database class="size-4 text-ink-muted" aria-hidden="true" />{{ t('playground.resource.title') }}
    </h3>
    <p :class="lost > 0 ? 'font-medium text-danger' : ''">
      {{
        t(
          lost > 0 ? 'playground.resource.wrong' : 'playground.resource.right',
          { ...resource, lost },
          resource.accepted,
        )
      }}
    </p>
    <p v-if="resource.refused > 0" class="text-ok">
      {{ t('playground.resource.refused', {}, resource.refused) }}
    </p>
    <p v-if="resource.stale > 0" class="text-danger">
      {{ t('playground.resource.stale', {}, resource.stale) }}
    </p>
    <UiSwitch
      class="ml-auto"
      :model-value="resource.checksTokens"
      :label="t('playground.resource.checks')"
      @update:model-value="playgrounds.fence(pattern, $event)"
    />
  </section>
</template>
