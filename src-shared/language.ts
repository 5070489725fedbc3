/** The languages of Quorate, by their BCP 47 tag. Texts are written in English first. */
export const languages = ['en', 'zh-CN'] as const;

export type Language = (typeof languages)[number];

/** Each language in its own words, so that a user finds it whatever the window speaks. */
export const languageNames: Readonly<Record<Language, string>> = { en: 'English', 'zh-CN': '简体中文' };

const subtagOf = (tag: string) => tag.toLowerCase().split(/[-_.]/)[0];

/** The language that Quorate has for a tag or a locale, such as `zh-Hans` or `zh_CN.UTF-8`. */
export function languageNamed(tag: string): Language | undefined {
  return languages.find((language) => subtagOf(language) === subtagOf(tag));
}

/** The first of the `preferred` tags whose language Quorate has; English when it has none of them. */
export function languageOf(preferred: readonly string[]): Language {
  return preferred.map(languageNamed).find((language) => language !== undefined) ?? 'en';
}

/** The keys of nested texts: the names on the way to each, with dots between. */
export type Leaves<T> = {
  [K in keyof T & string]: T[K] extends string ? K : `${K}.${Leaves<T[K]>}`;
}[keyof T & string];

/** Nested texts as a list, each with its key. */
export function leavesOf(group: object, above = ''): (readonly [key: string, text: unknown])[] {
  return Object.entries(group).flatMap(([name, text]: [string, unknown]) =>
    typeof text === 'object' && text !== null
      ? leavesOf(text, `${above}${name}.`)
      : [[`${above}${name}`, text] as const],
  );
}

/** Texts in another language: the names of the English ones, no more and no fewer. */
export type Translation<T> = {
  readonly [K in keyof T]: T[K] extends string
    ? string
    : T[K] extends RegExp | ((...values: never[]) => unknown)
      ? T[K]
      : Translation<T[K]>;
};
