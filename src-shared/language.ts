/** The languages of Quorate, by their BCP 47 subtag. Texts are written in English first. */
export const languages = ['en'] as const;

export type Language = (typeof languages)[number];

/**
 * The language of the window, and of what a host says outside of it: the first of the `preferred` BCP 47 tags, the most
 * wanted first, whose language Quorate has; English when it has none of them.
 */
export function languageOf(preferred: readonly string[]): Language {
  for (const tag of preferred) {
    const [subtag] = tag.toLowerCase().split('-');
    const found = languages.find((language) => language === subtag);
    if (found) return found;
  }
  return 'en';
}

/** The user's language: a page knows the browser's, and Node the system's. */
export function usersLanguage(): Language {
  const { navigator } = globalThis as { navigator?: { languages?: readonly string[] } };
  // Of Intl's classes, this one starts fastest.
  return languageOf(navigator?.languages ?? [new Intl.PluralRules().resolvedOptions().locale]);
}

/** The keys of nested texts: the names on the way to each, with dots between. */
export type Leaves<T> = {
  [K in keyof T & string]: T[K] extends string ? K : `${K}.${Leaves<T[K]>}`;
}[keyof T & string];

/** Texts in another language: the names of the English ones, no more and no fewer. */
export type Translation<T> = {
  readonly [K in keyof T]: T[K] extends string
    ? string
    : T[K] extends (...values: never[]) => unknown
      ? T[K]
      : Translation<T[K]>;
};
