import { bytesEqual } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSource, Selection } from '@shared/contract/sources';
import { engine } from '../../../rpc/engine';
import { prefixOf } from '../view/paths';
import type { Picks } from '../view/picks';
import type { KeysView } from '../view/view';

type View = Pick<KeysView, 'filter' | 'ignoresCase' | 'delimiters'>;

/** The picked keys as a source. Its prefix is the innermost folder that has all that was picked. */
export async function sourceOf(
  connection: ConnectionRef,
  view: View,
  picks: Picks,
): Promise<ConnectionSource> {
  const selection = selectionOf(view, picks);
  const { keys, folders, except } = picks.listed;
  // A picked folder keeps its name when it moves, so its last byte does not count. One whose contents were picked in its table,
  // without its own key, is left behind.
  const isContents = (folder: Uint8Array) =>
    folders.length === 1 && except.keys.some((key) => bytesEqual(key, folder));
  const paths =
    selection.kind === 'search'
      ? await outerHits(selection.search)
      : [...keys, ...folders.map((folder) => (isContents(folder) ? folder : folder.subarray(0, -1)))];
  return {
    kind: 'connection',
    connection,
    prefix: prefixOf(commonStart(paths), view.delimiters.value),
    selection,
  };
}

function selectionOf({ filter, ignoresCase }: View, { search, isAll, listed }: Picks): Selection {
  if (search !== null)
    return isAll ? { kind: 'search', search, except: listed.except } : { kind: 'listed', ...listed };
  const shown = filter.value.length > 0 && { filter: { text: filter.value, ignoreCase: ignoresCase.value } };
  return { kind: 'listed', ...listed, ...shown };
}

/** The first and the last hit, between which all others lie. */
async function outerHits(search: string): Promise<Uint8Array[]> {
  const { hits } = engine.keys.search;
  for await (const { view, length } of await hits.open({ search })) {
    const ends = [0, Math.max(0, length - 1)].map((from) => hits.rows({ view, from, to: from + 1 }));
    return (await Promise.all(ends)).flatMap(({ rows }) => rows.map(({ key }) => key));
  }
  return [];
}

function commonStart([first = new Uint8Array(0), ...others]: readonly Uint8Array[]): Uint8Array {
  return others.reduce((common, path) => {
    const differs = common.findIndex((byte, at) => byte !== path[at]);
    return differs < 0 ? common : common.subarray(0, differs);
  }, first);
}
