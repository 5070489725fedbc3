import type { Edit, SiteState } from '@shared/contract/patterns';
import { CANARY, canaryOf } from '@shared/patterns/config';
import { MASK } from '@shared/values/secrets';
import { computed, shallowReactive } from 'vue';

/** What the engine says about the secrets of a configuration's values. All values are escaped text. */
export function useMasks(state: () => SiteState, drafts: () => readonly Edit[]) {
  /** The masks of values that edits took from another configuration. */
  const taken = shallowReactive(new Map<string, string>());
  const masks = computed(() => {
    const all = new Map<string | null, string>(taken);
    const add = (value: string | null, masked: string | undefined) => {
      if (value && masked !== undefined && !all.has(value)) all.set(value, masked);
    };
    const { entries, history } = state();
    for (const { value, masked } of entries) add(value, masked);
    for (const { before, after, maskedBefore, maskedAfter } of history.flatMap(({ keys }) => keys)) {
      add(before, maskedBefore);
      add(after, maskedAfter);
    }
    const trial = entries.find(({ name }) => name === CANARY);
    if (trial?.masked !== undefined) {
      const shown = canaryOf(trial.masked)?.edits;
      for (const [at, { value }] of (canaryOf(trial.value)?.edits ?? []).entries())
        if (shown?.[at]?.value !== value) add(value, shown?.[at]?.value ?? MASK);
    }
    // The engine has not seen an edit yet. What replaces a secret is most likely one, too.
    for (const { value, read = null } of drafts()) if (all.has(read)) add(value, MASK);
    return all;
  });
  return {
    hasSecrets: computed(() => masks.value.size > 0),
    /** A value with its secrets masked; null when it has none. */
    maskedOf: (value: string | null) => masks.value.get(value) ?? null,
    noteSecret: (value: string, masked: string): void => void taken.set(value, masked),
  };
}
