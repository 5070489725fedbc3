import { MAX_PATH, type TreeRow } from '@shared/contract/keys';
import type { Branch } from './outline/branch';
import type { RowPosition } from './shape';

/** In a folder with more children, its name beside each of them would be noise. */
const FEW_CHILDREN = 3;

/** The row of a place, as a window gets it. */
export function rowAt(
  { parent, ordinal, folder, depth }: RowPosition,
  isOpen: (path: Uint8Array) => boolean,
): TreeRow {
  const { index, segments } = parent.outline;
  if (folder) {
    const { path, from, first, to } = folder;
    const label = path.slice(parent.path.length, segments.nameEnd(path));
    return {
      kind: first > from ? 'both' : 'folder',
      path,
      label,
      depth,
      count: to - from,
      expanded: isOpen(path),
    };
  }
  const key = index.view(ordinal);
  const isLong = key.length > MAX_PATH;
  const path = key.slice(0, MAX_PATH + 1);
  const label = path.slice(parent.path.length);
  const within = tellingName(parent, label);
  return {
    kind: 'key',
    path,
    label,
    depth,
    count: 1,
    expanded: false,
    ...(isLong && { size: key.length }),
    ...(within && { within }),
  };
}

/** The name of a folder when the folder before or after it has a key of this name, too: Vitess has a `Shard` in each. */
function tellingName(
  { outline, path, level, from, to, length }: Branch,
  name: Uint8Array,
): Uint8Array | null {
  if (level === 0 || length > FEW_CHILDREN) return null;
  const { index, segments } = outline;
  const hasNamesake = [from - 1, to].some((neighbour) => {
    const key = index.view(neighbour);
    const end = segments.folderEnd(key, level);
    return end > 0 && index.has(Buffer.concat([key.subarray(0, end), name]));
  });
  const own = path.slice(segments.folderEnd(path, level - 1), segments.nameEnd(path));
  return hasNamesake && own.length > 0 ? own : null;
}
