/** An entry of the palette. */
export interface PaletteItem {
  readonly id: string;
  readonly title: string;
  readonly group?: string | undefined;
  /** Other words that find it. They are not shown. */
  readonly keywords?: string | undefined;
  /** As users read it. */
  readonly shortcut?: string | undefined;
  /** Whether it is one of many alike, which the palette lists only once something is typed. */
  readonly searchOnly?: boolean | undefined;
  /** Why it cannot be chosen now; null when it can. */
  readonly disabledReason?: string | null | undefined;
}

/**
 * The items whose title, group or keywords contain every word of `filter`. Titles that start with the filter come
 * first, then items in which the words start words, then the rest, and last those that need their keywords. Otherwise keeps the order, except that those of
 * which there are many alike come after the others of their rank.
 */
export function matchItems(items: readonly PaletteItem[], filter: string): readonly PaletteItem[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return items.filter(({ searchOnly }) => !searchOnly);
  return items
    .map((item) => ({ item, rank: rankOf(item, words) }))
    .filter(({ rank }) => rank !== null)
    .sort(
      (a, b) =>
        (a.rank ?? 0) - (b.rank ?? 0) ||
        Number(a.item.searchOnly ?? false) - Number(b.item.searchOnly ?? false),
    )
    .map(({ item }) => item);
}

function rankOf(item: PaletteItem, words: readonly string[]): number | null {
  const title = item.title.toLowerCase();
  const text = `${title} ${(item.group ?? '').toLowerCase()}`;
  if (!words.every((word) => text.includes(word))) {
    const all = `${text} ${(item.keywords ?? '').toLowerCase()}`;
    return words.every((word) => all.includes(word)) ? 3 : null;
  }
  if (title.startsWith(words.join(' '))) return 0;
  return words.every((word) => ` ${text}`.includes(` ${word}`)) ? 1 : 2;
}
