import { type Language, languageNamed, languageOf } from '@shared/language';

/** What QUORATE_LANG asks for, if Quorate has it. */
export function languageOfVariable(): Language | undefined {
  return languageNamed(process.env['QUORATE_LANG'] ?? '');
}

/** The language of the system's locale. */
export function systemLanguage(): Language {
  const { LC_ALL, LC_MESSAGES, LANG } = process.env;
  const named = [LC_ALL, LC_MESSAGES, LANG].find(Boolean);
  // Of Intl's classes, this one starts fastest.
  return languageOf([named ?? new Intl.PluralRules().resolvedOptions().locale]);
}
