import { useTemplateRef, watch } from 'vue';

/** Focuses the field with that template ref as soon as it exists, and selects its text. */
export function useFirstField(ref = 'first'): void {
  const first = useTemplateRef<{ readonly select: () => void; readonly focus: () => void }>(ref);
  watch(first, (field) => {
    field?.focus();
    field?.select();
  });
}
