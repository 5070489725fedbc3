import { bytesEqual, startsWith } from '@shared/bytes';
import type { Listed, Selection } from '@shared/contract/sources';

/** The same selection under another prefix; null for a search or a filter, which go by whole names. */
export function movedSelection(selection: Selection, from: Uint8Array, to: Uint8Array): Selection | null {
  if (bytesEqual(from, to)) return selection;
  if (selection.kind === 'search' || selection.filter?.text.length) return null;
  const inside = (paths: readonly Uint8Array[]) =>
    paths
      .filter((path) => startsWith(path, from))
      .map((path) => Buffer.concat([to, path.subarray(from.length)]));
  // Of the folders around the prefix, only the nearest one decides.
  const nearest = ({ folders }: Listed) =>
    folders.reduce((most, folder) => (startsWith(from, folder) ? Math.max(most, folder.length) : most), -1);
  const { except = { keys: [], folders: [] } } = selection;
  const moved = ({ keys, folders }: Listed, hasAll: boolean): Listed => ({
    keys: inside(keys).filter(({ length }) => length > 0),
    folders: [...(hasAll ? [to] : []), ...inside(folders.filter(({ length }) => length > from.length))],
  });
  return {
    kind: 'listed',
    ...moved(selection, nearest(selection) > nearest(except)),
    except: moved(except, false),
  };
}
