import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type Language, languageNamed } from '@shared/language';
import { dataFolderPath } from '../src-main/base/files/data-folder-path';
import { languageOfVariable, systemLanguage } from '../src-main/base/host/system-language';
import { keepEnglish, speak as speakAsHost } from '../src-main/base/texts';
import { asksForJson } from './frame/json-flag';
import { speak } from './texts/index';

/** Loads the language of QUORATE_LANG, else of the settings, else of the system. With `--json`, all stays English. */
export async function chooseLanguage(args: readonly string[]): Promise<void> {
  if (asksForJson(args)) {
    keepEnglish();
    return;
  }
  const language = languageOfVariable() ?? languageOfSettings() ?? systemLanguage();
  if (language === 'en') return;
  const { speak: speakAsWindow } = await import('../src-renderer/i18n/language');
  await Promise.all([speak(language), speakAsHost(language), speakAsWindow(language)]);
}

/** Without the settings' schema, which every command would then load. */
function languageOfSettings(): Language | undefined {
  const file = join(dataFolderPath(), 'settings.json');
  try {
    if (!statSync(file).isFile()) return undefined;
    const settings: unknown = JSON.parse(readFileSync(file, 'utf8'));
    return settings instanceof Object && 'language' in settings
      ? languageNamed(String(settings.language))
      : undefined;
  } catch {
    return undefined;
  }
}
