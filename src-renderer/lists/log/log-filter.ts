import { fromText } from '@shared/bytes';
import { type Condition, isNarrowing, noCondition } from '@shared/contract/watch-rules';
import { computed, ref, shallowRef, watch } from 'vue';
import { failureSentence } from '../../i18n/failure-text';
import { useSearchText } from '../../ui/form/search-text';
import { conditionOf, formOf } from './condition-form';

/** What the filters of all live logs have: a search and a condition. While either has a mistake, the one before stays in effect. */
export function useLogFilter() {
  /** Escaped text. */
  const { typed, search, setText } = useSearchText();
  const parsed = computed(() => fromText(search.value));
  /** What is wrong with the search text, as a sentence; null when nothing is. */
  const mistake = computed(() => {
    const now = parsed.value;
    if (now.ok) return null;
    return failureSentence({ code: 'ESCAPE_INVALID', data: { position: now.at, found: now.found } });
  });
  const bytes = shallowRef<Uint8Array>(new Uint8Array(0));
  watch(parsed, (now) => {
    if (now.ok) bytes.value = now.bytes;
  });

  const form = ref(formOf(noCondition));
  const condition = shallowRef(noCondition);
  watch(
    () => conditionOf(form.value),
    (now) => (condition.value = now ?? condition.value),
  );

  const narrows = computed(() => bytes.value.length > 0 || isNarrowing(condition.value));

  /** Replaces both at once. */
  function set(text: string, to: Condition): void {
    setText(text);
    bytes.value = parsed.value.ok ? parsed.value.bytes : new Uint8Array(0);
    condition.value = to;
    form.value = formOf(to);
  }

  return { typed, mistake, bytes, form, condition, narrows, set };
}
