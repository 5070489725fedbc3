<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { checkedLanguage, type FormatName, MAX_STEPS } from '@shared/contract/values';
import { computed } from 'vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import type { MenuItem } from '../../../ui/overlays/menu';
import { AUTOMATIC } from '../../../values/decoded';
import { isText, type ValueMode } from '../../../values/value-mode';
import ShowAsMenu from './ShowAsMenu.vue';
import type { ValueView } from './value-view';

/** The steps from the stored bytes to what is shown, each a way back, and the menu of other formats and languages. */
const { view, isEdited } = defineProps<{ view: ValueView; isEdited: boolean }>();
const emit = defineEmits<{ mode: [mode: ValueMode] }>();
const { now, steps, mode, isAutomatic, showBy } = view;

function routeItem(id: FormatName | 'automatic', checked: boolean, run: () => void): MenuItem {
  const hint = isEdited ? t('keys.key.isEdited') : undefined;
  return { kind: 'check', id, label: t(`values.formats.${id}`), checked, disabled: isEdited, hint, run };
}

const formats = computed(() => {
  if (!now.value) return [];
  const { choices, language, steps: all } = now.value;
  // Nothing comes after a format that writes a text, so another one takes its place.
  const before = all.slice(0, language ? -1 : MAX_STEPS - 1);
  return (choices[before.length] ?? []).map((name) =>
    routeItem(name, name === all[before.length], () => showBy({ steps: [...before, name], further: true })),
  );
});
const languages = computed((): MenuItem[] => {
  if (now.value && (now.value.language || !isText(now.value.content))) return [];
  return (['json', ...checkedLanguage.options] as const).map((id) => ({
    kind: 'check',
    id,
    label: t(`keys.value.modes.${id}`),
    checked: mode.value === id,
    run: () => emit('mode', id),
  }));
});
const items = computed(() => [
  routeItem('automatic', isAutomatic.value, () => showBy(AUTOMATIC)),
  ...[formats.value, languages.value].flatMap((group): MenuItem[] =>
    group.length > 0 ? [{ kind: 'separator' }, ...group] : [],
  ),
]);
const backTo = (count: number) =>
  showBy({ steps: steps.value.slice(0, count), further: false }, count === 0 ? 'hex' : null);
</script>

<template>
  <ol
    v-if="steps.length > 0 || !isAutomatic"
    class="flex flex-wrap items-center rounded-md border border-line bg-sunken p-px"
    :aria-label="t('values.steps')"
  >
    <li v-for="(name, count) in ['stored' as const, ...steps]" :key="count" class="flex items-center">
      <ChevronRight v-if="count > 0" class="size-3 text-ink-faint" aria-hidden="true" />
      <UiButton
        size="sm"
        :variant="count === steps.length ? undefined : 'ghost'"
        :disabled="isEdited"
        :aria-current="count === steps.length ? 'step' : undefined"
        :data-hint="count === 0 ? t('values.storedHint') : undefined"
        @click="backTo(count)"
      >
        {{ t(`values.formats.${name}`) }}
      </UiButton>
    </li>
  </ol>
  <ShowAsMenu :items="items" />
</template>
