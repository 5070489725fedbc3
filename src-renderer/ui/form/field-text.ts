import { quickToDraw } from '@shared/visible-text';
import { computed, type Ref, shallowRef, type WritableComputedRef } from 'vue';
import { t } from '../../i18n/text';

/**
 * Characters that a browser's field may hold; the longest key has fewer, even when each byte is escaped. A browser lays out all
 * text of a field, and one right-to-left letter makes 200,000 characters take more than 30 s.
 */
const MAX_LENGTH = 20_000;

interface FieldText {
  readonly text: WritableComputedRef<string>;
  /** Says why the field looks empty; undefined while it shows its model. */
  readonly note: Readonly<Ref<string | undefined>>;
}

/**
 * What a browser's field holds of its model. A text that is too long stays whole in the model and out of the field, and typing
 * replaces all of it: editing only its beginning would truncate it. What the user typed or pasted always stays in the field.
 */
export function useFieldText(model: Ref<string>): FieldText {
  const typed = shallowRef('');
  const isLeftOut = computed(() => model.value !== typed.value && isTooLong(model.value));
  return {
    text: computed({
      get: () => (isLeftOut.value ? '' : model.value),
      set: (text) => (model.value = typed.value = text),
    }),
    note: computed(() => (isLeftOut.value ? t('ui.tooLongForField') : undefined)),
  };
}

/** Whether a field with this text could freeze the window. */
export function isTooLong(text: string): boolean {
  return text.length > MAX_LENGTH || quickToDraw(text) !== text;
}
