import type { DrillDictionary } from '@shared/drill-words';
import { type Ref, shallowRef, watch } from 'vue';
import { spoken } from '../../i18n/language';
import { engine, transportState } from '../../rpc/engine';

/** The texts of the built-in drills in the window's language; empty in English, and until they have come. */
export function useDrillDictionary(): Readonly<Ref<DrillDictionary>> {
  const dictionary = shallowRef<DrillDictionary>({});
  watch(
    [() => spoken().language, transportState],
    async ([language]) => {
      const found = language === 'en' ? {} : await engine.drills.dictionary({ language }).catch(() => null);
      if (found && language === spoken().language) dictionary.value = found;
    },
    { immediate: true },
  );
  return dictionary;
}
