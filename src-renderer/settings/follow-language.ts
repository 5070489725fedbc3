import { type Language, languageOf } from '@shared/language';
import { shallowRef, watch, watchEffect } from 'vue';
import { keepLanguageIn, speak, spoken } from '../i18n/language';
import { transportState } from '../rpc/engine';
import { useSettings } from './settings';

/**
 * Speaks the language of the settings. Resolves once the first one is loaded, or the engine cannot be reached, so that no other
 * language shows at the start.
 */
export function followLanguage(): Promise<void> {
  const settings = useSettings();
  return follow(() => {
    if (settings.state === null && settings.error === null && transportState.value !== 'lost') return null;
    return settings.state?.language ?? 'system';
  });
}

/** For the audience, who cannot read the settings. It does not wait for the engine. */
export function followSystemLanguage(): Promise<void> {
  return follow(() => 'system');
}

/** `chosen` is null while it is not known. */
function follow(chosen: () => Language | 'system' | null): Promise<void> {
  keepLanguageIn(shallowRef(spoken()));
  watchEffect(() => (document.documentElement.lang = spoken().language));
  const system = shallowRef(languageOf(navigator.languages));
  window.addEventListener('languagechange', () => (system.value = languageOf(navigator.languages)));
  const wanted = () => {
    const choice = chosen();
    return choice === 'system' ? system.value : choice;
  };
  return new Promise((resolve) => {
    watch(wanted, (language) => language && void speak(language).finally(resolve), { immediate: true });
  });
}
