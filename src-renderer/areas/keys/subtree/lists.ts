import { changesOf, isList, MAX_DEPTH, type Texts } from './subtree-yaml';

/**
 * The prefixes of the lists in which an edit changes several items, without lists inside those. Their items may have moved,
 * so a key that keeps its text can now belong to another item.
 */
export function movedLists(before: Texts, after: Texts, delimiter: string): readonly string[] {
  const known = childrenOf(before.keys(), delimiter);
  const lists = [...childrenOf(changesOf(before, after).keys(), delimiter)]
    .filter(
      ([folder, changed]) => changed.size > 1 && known.has(folder) && isList(new Set(known.get(folder))),
    )
    .map(([folder]) => folder);
  return lists.filter((list) => lists.every((other) => other === list || !list.startsWith(other)));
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

/** `theirs`, but with each of those lists as it is in `mine`. Merging them key by key would mix their items. */
export function withLists(theirs: Texts, mine: Texts, lists: readonly string[]): Texts {
  const isInList = (path: string) => lists.some((list) => path.startsWith(list));
  return new Map([
    ...[...theirs].filter(([path]) => !isInList(path)),
    ...[...mine].filter(([path]) => isInList(path)),
  ]);
}
