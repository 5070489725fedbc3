import type { Settings } from '@shared/contract/settings';
import type { Language } from '@shared/language';
import { languageOfVariable, systemLanguage } from '../base/host/system-language';
import type { DisposableStore } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import { language, speak } from '../base/texts';

/** Makes the host speak the language of the settings, else of QUORATE_LANG, else the system's. The result changes once the texts have. */
export async function followLanguage(
  settings: Live<Settings>,
  store: DisposableStore,
  system: Language = systemLanguage(),
): Promise<Live<Language>> {
  const spoken = new LiveValue(language);
  const apply = async () => {
    const chosen = settings.value.language;
    await speak(chosen === 'system' ? (languageOfVariable() ?? system) : chosen);
    if (spoken.value !== language) spoken.value = language;
  };
  store.add(settings.onChange(() => void apply()));
  await apply();
  return spoken;
}
