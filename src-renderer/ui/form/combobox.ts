import type { Component } from 'vue';

/** An entry in the list of a `UiCombobox`. */
export interface ComboboxOption {
  /** What `choose` emits. Unique in the list. */
  readonly value: string;
  readonly label: string;
  /** Shown after the label. */
  readonly hint?: string | undefined;
  readonly icon?: Component | undefined;
  /** Whether it stays in view at the end of the list, however long that is. */
  readonly pinned?: boolean | undefined;
}

/** The option that an arrow key leads to from `active`, round the ends; null when there are none. */
export function optionAfter(
  options: readonly ComboboxOption[],
  active: string | null,
  key: 'ArrowDown' | 'ArrowUp',
): string | null {
  const at = options.findIndex(({ value }) => value === active);
  const next = key === 'ArrowDown' ? at + 1 : (at < 0 ? options.length : at) - 1;
  return options[(next + options.length) % options.length]?.value ?? null;
}
