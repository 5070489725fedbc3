/** The keys of a list are numbered by position. When its items move, a key that keeps its text can belong to another item. */
import { changesOf, isList, MAX_DEPTH, type Texts, withChanges } from './subtree-yaml';

/** The prefixes below which nobody else may write before an edit is saved: a list's only changed item, if it was neither added nor removed; else the whole list. */
export function guardedBy(before: Texts, after: Texts, delimiter: string): readonly string[] {
  const all = changedLists(before, after, delimiter).map(({ prefix, items, isResized }) =>
    items.length === 1 && !isResized ? prefix + items.join() + delimiter : prefix,
  );
  return [...new Set(all)].filter((one) => all.every((other) => other === one || !one.startsWith(other)));
}

/** The prefixes of the lists whose items may have moved, because several of them have changed. */
export function movedLists(before: Texts, after: Texts, delimiter: string): readonly string[] {
  return changedLists(before, after, delimiter).flatMap(({ prefix, items }) =>
    items.length > 1 ? prefix : [],
  );
}

/** Applies my edit of `base` to `theirs`. A list that both changed stays wholly mine, unless the changes can be merged key by key. */
export function rebased(base: Texts, mine: Texts, theirs: Texts, delimiter: string): Texts {
  const others = changedLists(base, theirs, delimiter);
  const kept = changedLists(base, mine, delimiter).filter((own) =>
    others.some((other) => other.prefix === own.prefix && !canMerge(own, other)),
  );
  const isKept = (path: string) => kept.some(({ prefix }) => path.startsWith(prefix));
  return new Map([
    ...[...withChanges(theirs, changesOf(base, mine))].filter(([path]) => !isKept(path)),
    ...[...mine].filter(([path]) => isKept(path)),
  ]);
}

interface ChangedList {
  readonly prefix: string;
  readonly items: readonly string[];
  /** Whether an item was added or removed. */
  readonly isResized: boolean;
}

/** Whether a merge leaves no hole, and no item with the fields of another. */
function canMerge(one: ChangedList, other: ChangedList): boolean {
  if (one.items.length > 1 || other.items.length > 1) return false;
  const resized = Number(one.isResized) + Number(other.isResized);
  return resized === 0 || (resized === 1 && one.items[0] !== other.items[0]);
}

function changedLists(before: Texts, after: Texts, delimiter: string): readonly ChangedList[] {
  const [known, left] = [childrenOf(before.keys(), delimiter), childrenOf(after.keys(), delimiter)];
  return [...childrenOf(changesOf(before, after).keys(), delimiter)].flatMap(([prefix, items]) => {
    const names = known.get(prefix);
    if (!names || !isList(names)) return [];
    return { prefix, items: [...items], isResized: names.size !== left.get(prefix)?.size };
  });
}

/** The names in each folder, by its prefix. */
function childrenOf(paths: Iterable<string>, delimiter: string): ReadonlyMap<string, ReadonlySet<string>> {
  const children = new Map<string, Set<string>>();
  for (const path of paths) {
    let folder = '';
    for (const name of path.split(delimiter, MAX_DEPTH + 1)) {
      children.set(folder, (children.get(folder) ?? new Set<string>()).add(name));
      folder += name + delimiter;
    }
  }
  return children;
}
