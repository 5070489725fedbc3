/** CLDR's plural categories, in the order in which a text lists its forms. */
const CATEGORIES: readonly Intl.LDMLPluralRule[] = ['zero', 'one', 'two', 'few', 'many', 'other'];

/**
 * The plural rule of a language (a BCP 47 tag): which of a text's `forms` fits a count. A text has one form for each category of the
 * language: "one | other" in English, only "other" in Chinese. It may put an extra form for a count of 0 first.
 */
export function pluralRule(language: string): (count: number, forms: number) => number {
  const rules = new Intl.PluralRules(language);
  const { pluralCategories } = rules.resolvedOptions();
  const categories = CATEGORIES.filter((each) => pluralCategories.includes(each));
  return (count, forms) => {
    const hasNone = forms > categories.length;
    if (hasNone && count === 0) return 0;
    return Math.min(Number(hasNone) + categories.indexOf(rules.select(count)), forms - 1);
  };
}

/** For the hosts' texts: picks the form of "one | other" that fits a count, and fills in `{n}`. */
export function pluralIn(language: string): (text: string, count: number) => string {
  const rule = pluralRule(language);
  return (text, count) => {
    const forms = text.split(' | ');
    return (forms[rule(count, forms.length)] ?? text).replaceAll('{n}', count.toLocaleString(language));
  };
}
