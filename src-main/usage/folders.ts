import { startsWith } from '@shared/bytes';
import { amountOf, type Measure, measures, type UsageFolder, type UsageRow } from '@shared/contract/usage';
import { addTo, amountsOf } from './scan/amounts';
import type { UsageNode } from './scan/folder-totals';

const MAX_ROWS = 50;
const MAX_PLACES = 5;
/** A part that has this share of its whole stands out. */
const NOTABLE = 0.1;

/** Lists the folder at `path`, or the nearest one around it. */
export function listFolder(root: UsageNode, path: Uint8Array, by: Measure): UsageFolder {
  const inner = ({ children }: UsageNode) =>
    children.find((each) => each.isFolder && startsWith(path, each.path));
  let found = root;
  for (let next = inner(found); next; next = inner(found)) found = next;
  const folder = endOfChain(found);
  const rows = ranked(folder.children, by).slice(0, MAX_ROWS).map(endOfChain).map(rowOf);
  const rest = amountsOf(folder);
  for (const row of rows) addTo(rest, row, -1);
  const hasRest = amountOf(rest, 'bytes') > 0;
  return { path: folder.path, total: amountsOf(folder), rows, rest: hasRest ? rest : null };
}

/** The folders that have the most of a measure. A large folder gives way to its parts when one of its folders stands out. */
export function topPlaces(root: UsageNode, by: Measure): UsageRow[] {
  const isNotable = (part: UsageNode, whole: UsageNode) =>
    amountOf(part, by) >= NOTABLE * amountOf(whole, by);
  const placesIn = (folder: UsageNode): UsageNode[] =>
    folder.children.flatMap((child) => {
      const [first] = isNotable(child, root) ? ranked(child.children, by) : [];
      const isSplit = first?.isFolder === true && isNotable(first, child);
      return isSplit ? placesIn(child) : [endOfChain(child)];
    });
  if (amountOf(root, by) === 0) return [];
  const places = placesIn(root).filter((place) => amountOf(place, by) > 0);
  return ranked(places, by).slice(0, MAX_PLACES).map(rowOf);
}

function ranked(nodes: readonly UsageNode[], by: Measure): UsageNode[] {
  return nodes.toSorted(
    (a, b) => amountOf(b, by) - amountOf(a, by) || amountOf(b, 'bytes') - amountOf(a, 'bytes'),
  );
}

/** Goes down while a folder holds nothing but one folder. */
function endOfChain(node: UsageNode): UsageNode {
  const [only] = node.children;
  const isAll = only?.isFolder === true && measures.every((by) => amountOf(only, by) === amountOf(node, by));
  return isAll ? endOfChain(only) : node;
}

function rowOf(node: UsageNode): UsageRow {
  return { path: node.path, isFolder: node.isFolder, ...amountsOf(node) };
}
