import { groupsOf } from '../contract/links';
import type { Cluster } from '../contract/local';
import { isAlive } from './running';

/** The usual split: the smaller half against the larger one. */
export function halvesOf(names: readonly string[]): [string[], string[]] {
  const middle = Math.floor(names.length / 2);
  return [names.slice(0, middle), names.slice(middle)];
}

/** Whether some nodes that run do not reach the others. */
export function isApart({ faults, nodes }: Cluster): boolean {
  const living = nodes.filter((node) => isAlive(node) && !node.isRemoved).map(({ name }) => name);
  const all = faults.map(({ fault }) => fault);
  return groupsOf(all, living).length > 1;
}
