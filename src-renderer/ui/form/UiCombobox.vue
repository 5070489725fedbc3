<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { PopoverAnchor, PopoverContent, PopoverPortal, PopoverRoot } from 'reka-ui';
import { computed, nextTick, ref, useId, useTemplateRef } from 'vue';
import { type ComboboxOption, optionAfter } from './combobox';
import UiTextInput from './UiTextInput.vue';

/**
 * A text field with a list of suggestions. A click or an arrow key opens the list, as typing does; Enter takes the
 * option that the arrows reached. Typing reaches none, so that Enter then submits what was typed: the reason
 * why this is not the combobox of the component library.
 */
const {
  options,
  listLabel,
  mono,
  note,
  placeholder,
  id,
  invalid,
  describedBy,
  completes,
  below,
  label,
  selectFrom,
  disabled,
} = defineProps<{
  /** Those for the text of the last `search`. */
  options: readonly ComboboxOption[];
  /** Accessible name of the list. */
  listLabel: string;
  /** Whether text and labels are IDs or keys. */
  mono?: boolean | undefined;
  /** Said after the options, such as that there are more. */
  note?: string | null | undefined;
  placeholder?: string | undefined;
  id?: string | undefined;
  invalid?: boolean | undefined;
  describedBy?: string | undefined;
  /**
   * Whether the options only continue the text. The list then shows only while it has any, stays for the next part after
   * a choice, and leaves Escape to the dialog until the arrows have reached an option.
   */
  completes?: boolean | undefined;
  /** Whether the list opens below the field, where no buttons stand there. */
  below?: boolean | undefined;
  label?: string | undefined;
  selectFrom?: number | undefined;
  disabled?: boolean | undefined;
}>();
const text = defineModel<string>({ required: true });
const emit = defineEmits<{
  choose: [value: string];
  /** What to suggest: what the user typed since the list opened, or '' for everything; null while it is closed. */
  search: [text: string | null];
}>();
const list = useId();
const field = useTemplateRef<HTMLElement>('field');
const input = useTemplateRef<{ readonly focus: () => void; readonly select: () => void }>('input');

const isAsked = ref(false);
const open = computed(() => isAsked.value && (!completes || options.length > 0));
const reached = ref<string | null>(null);
/** The option that the arrows reached, unless it has gone from the list since. */
const active = computed(() => options.find(({ value }) => value === reached.value)?.value ?? null);
const parts = computed(() => [
  options.filter(({ pinned }) => !pinned),
  options.filter(({ pinned }) => pinned),
]);
const idOf = (value: string) => `${list}-${encodeURIComponent(value)}`;

/** Opens the list with what suits `search`, or closes it. */
function suggest(search: string | null): void {
  if (search === null && !isAsked.value) return;
  isAsked.value = search !== null;
  reached.value = null;
  emit('search', search);
}
function onTyped(typed: string): void {
  text.value = typed;
  suggest(typed);
}
function choose(value: string): void {
  suggest(completes ? value : null);
  emit('choose', value);
}
async function onArrow(event: KeyboardEvent): Promise<void> {
  event.preventDefault();
  if (!open.value) {
    suggest('');
    return;
  }
  reached.value = optionAfter(options, active.value, event.key === 'ArrowUp' ? 'ArrowUp' : 'ArrowDown');
  await nextTick();
  if (active.value !== null)
    document.getElementById(idOf(active.value))?.scrollIntoView({ block: 'nearest' });
}
function onEnter(event: KeyboardEvent): void {
  if (!open.value || active.value === null) {
    stepAside();
    return;
  }
  event.preventDefault();
  choose(active.value);
}
/** Closes unused completions before the key reaches the form or the dialog. */
function stepAside(): void {
  if (completes && active.value === null) suggest(null);
}
/** A press on the field itself does not close its list. */
function onOutside(event: Event): void {
  if (event.target instanceof Node && field.value?.contains(event.target)) event.preventDefault();
}
defineExpose({ focus: () => input.value?.focus(), select: () => input.value?.select() });
</script>

<template>
  <PopoverRoot :open="open" @update:open="(now) => now || suggest(null)">
    <PopoverAnchor as-child>
      <div ref="field" class="relative">
        <UiTextInput
          :id="id"
          ref="input"
          :model-value="text"
          :class="{ 'pr-7': !completes }"
          role="combobox"
          aria-autocomplete="list"
          :aria-expanded="open"
          :aria-controls="open ? list : undefined"
          :aria-activedescendant="active === null ? undefined : idOf(active)"
          :mono="mono"
          :label="label"
          :select-from="selectFrom"
          :disabled="disabled"
          :placeholder="placeholder"
          :invalid="invalid"
          :described-by="describedBy"
          @update:model-value="onTyped"
          @click="open || completes || suggest('')"
          @blur="suggest(null)"
          @keydown.up.down="onArrow"
          @keydown.enter="onEnter"
          @keydown.esc="stepAside"
        />
        <span
          v-if="!completes"
          class="pointer-events-none absolute inset-y-0 right-2 flex items-center gap-2"
        >
          <slot name="state" />
          <ChevronDown class="size-3.5 text-ink-faint" aria-hidden="true" />
        </span>
      </div>
    </PopoverAnchor>
    <PopoverPortal v-if="open">
      <!-- Above the field, because buttons that submit a form stand below it. -->
      <PopoverContent
        as-child
        :side="below ? 'bottom' : 'top'"
        :side-flip="!completes"
        :side-offset="4"
        :collision-padding="8"
        @open-auto-focus.prevent
        @close-auto-focus.prevent
        @interact-outside="onOutside"
      >
        <div
          :id="list"
          role="listbox"
          class="popup max-h-[min(260px,calc(var(--reka-popover-content-available-height)/var(--scale)))] w-[calc(var(--reka-popover-trigger-width)/var(--scale))] animate-[pop-in_100ms] overflow-y-auto"
          :aria-label="listLabel"
          :aria-labelledby="undefined"
          @mousedown.prevent
        >
          <template v-for="(part, index) in parts" :key="index">
            <!-- The focus stays in the field, which has the keys for the options. -->
            <!-- eslint-disable-next-line vuejs-accessibility/click-events-have-key-events, vuejs-accessibility/interactive-supports-focus -->
            <div
              v-for="option in part"
              :id="idOf(option.value)"
              :key="option.value"
              role="option"
              class="popup-item hover:bg-hover"
              :class="
                option.pinned
                  ? 'sticky -bottom-1 border-t border-line bg-raised data-highlighted:bg-hover'
                  : ''
              "
              :aria-selected="option.value === active"
              :data-highlighted="option.value === active || undefined"
              @click="choose(option.value)"
            >
              <component
                :is="option.icon"
                v-if="option.icon"
                class="size-3.5 shrink-0 text-ink-muted"
                aria-hidden="true"
              />
              <!-- Completions differ at their ends, so a long one is cut at its start. -->
              <span
                class="min-w-0 flex-1 truncate text-left"
                :class="mono && !option.icon ? 'font-mono text-sm' : ''"
                :dir="completes ? 'rtl' : undefined"
                ><bdi dir="ltr">{{ option.label }}</bdi></span
              >
              <span v-if="option.hint" class="shrink-0 text-sm text-ink-faint">{{ option.hint }}</span>
            </div>
            <div
              v-if="index === 0 && note"
              role="option"
              aria-selected="false"
              aria-disabled="true"
              class="px-2 py-1 text-sm text-ink-faint"
            >
              {{ note }}
            </div>
          </template>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>
