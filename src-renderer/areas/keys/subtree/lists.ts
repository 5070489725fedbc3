/** The keys of a list are numbered by position. When its items move, a key that keeps its text can belong to another item. */
import { changesOf, isList, MAX_DEPTH, type Texts, withChanges } from './subtree-yaml';

/** The prefixes below which nobody else may write before an edit is saved: a list's only changed item, or else the whole list. */
export function guardedBy(before: Texts, after: Texts, delimiter: string): readonly string[] {
  const all = changedLists(before, after, delimiter).map(({ prefix, items }) =>
    items.length === 1 ? prefix + items.join() + delimiter : prefix,
  );
  return [...new Set(all)].filter((one) => all.every((other) => other === one || !one.startsWith(other)));
}

/** The prefixes of the lists whose items may have moved, because several of them have changed. */
export function movedLists(before: Texts, after: Texts, delimiter: string): readonly string[] {
  return changedLists(before, after, delimiter).flatMap(({ prefix, items }) =>
    items.length > 1 ? prefix : [],
  );
}

/** Applies my edit of `base` to `theirs`. A list that I changed stays wholly mine if either side moved its items. */
export function rebased(base: Texts, mine: Texts, theirs: Texts, delimiter: string): Texts {
  const moved = [mine, theirs].flatMap((side) => movedLists(base, side, delimiter));
  const kept = changedLists(base, mine, delimiter).filter(({ prefix }) => moved.includes(prefix));
  const isKept = (path: string) => kept.some(({ prefix }) => path.startsWith(prefix));
  return new Map([
    ...[...withChanges(theirs, changesOf(base, mine))].filter(([path]) => !isKept(path)),
    ...[...mine].filter(([path]) => isKept(path)),
  ]);
}

function changedLists(before: Texts, after: Texts, delimiter: string) {
  const known = childrenOf(before.keys(), delimiter);
  return [...childrenOf(changesOf(before, after).keys(), delimiter)].flatMap(([prefix, items]) => {
    const names = known.get(prefix);
    return names && isList(names) ? { prefix, items: [...items] } : [];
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
