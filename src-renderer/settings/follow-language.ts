import { languageOf } from '@shared/language';
import { shallowRef, watch, watchEffect } from 'vue';
import { keepLanguageIn, speak, spoken } from '../i18n/language';
import { transportState } from '../rpc/engine';
import { useSettings } from './settings';

/**
 * Speaks the language of the settings, or the system's. Resolves once the first one is loaded, or the engine cannot be
 * reached, so that no other language shows at the start.
 */
export function followLanguage(): Promise<void> {
  keepLanguageIn(shallowRef(spoken()));
  watchEffect(() => (document.documentElement.lang = spoken().language));
  const settings = useSettings();
  const system = shallowRef(languageOf(navigator.languages));
  window.addEventListener('languagechange', () => (system.value = languageOf(navigator.languages)));
  const wanted = () => {
    if (settings.state === null && settings.error === null && transportState.value !== 'lost') return null;
    const chosen = settings.state?.language ?? 'system';
    return chosen === 'system' ? system.value : chosen;
  };
  return new Promise((resolve) => {
    watch(wanted, (language) => language && void speak(language).finally(resolve), { immediate: true });
  });
}
