import { join } from 'node:path';
import { isUnused } from '../data/missing-data';
import { nodeName } from '../process/plan';

/** The first of n1, n2 and so on that no node or member has, and that has no data left in the cluster's `folder`. */
export function unusedName(taken: readonly { readonly name: string }[], folder: string): string {
  const isFree = (name: string) =>
    taken.every((each) => each.name !== name) && isUnused(join(folder, name, 'data'));
  let index = 0;
  while (!isFree(nodeName(index))) index++;
  return nodeName(index);
}
