import type { Language, Translation } from '@shared/language';
import * as en from './en/index';

/** What every language has: the texts that English has. */
export type Texts = typeof en.texts;

/** A language is a folder beside this file, whose `index.ts` exports these. */
export interface LanguageFolder {
  readonly texts: Translation<Texts>;
  readonly locale: string;
  readonly units: Translation<typeof en.units>;
  readonly comma: string;
}

export interface Spoken extends LanguageFolder {
  readonly language: Language;
}

/** Each other language is a chunk of its own. */
export const folders: Readonly<Record<Language, () => Promise<LanguageFolder>>> = {
  en: () => Promise.resolve(en),
  'zh-CN': () => import('./zh-CN/index'),
};

export const english: Spoken = {
  texts: en.texts,
  locale: en.locale,
  units: en.units,
  comma: en.comma,
  language: 'en',
};

/** Holds the language. The window replaces it with a ref: the command says these texts too, and must not load Vue. */
let holder = { value: english };

/** The present language. Whatever reads it while it draws or computes follows a switch. */
export function spoken(): Spoken {
  return holder.value;
}

export function keepLanguageIn(ref: { value: Spoken }): void {
  holder = ref;
}

let wanted: Language = 'en';

/** Loads a language and switches to it, unless another was asked for meanwhile. */
export async function speak(language: Language): Promise<void> {
  wanted = language;
  const folder = await folders[language]();
  if (wanted === language && holder.value.language !== language) holder.value = { ...folder, language };
}
