import { toText } from '@shared/bytes';
import type { SearchHit, SearchState, Snippet } from '@shared/contract/search';
import { leaseText } from '@shared/lease-id';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import type { CopiedCell } from '../../../lists/copies';
import type { Column } from '../../../ui/list/columns';
import { formatBytes, formatClock, formatNumber, shortenedToEnd } from '../../../words/format';

export type HitColumn = 'key' | 'value' | 'size' | 'revision' | 'lease';

/** How far a search has come, and what its hits stand for. */
export function summaryOf(state: SearchState): string {
  const { phase, hits, searched, of, undecoded, revision, since, isPartial, doubt } = state;
  const keys = (count: number) => t('search.complete.keys', { n: formatNumber(count) }, count);
  return inTurn([
    t(`search.phases.${phase}`, {
      hits: t('search.count', { n: formatNumber(hits) }, hits),
      searched: formatNumber(searched),
      all: keys(searched),
      of: keys(Math.max(searched, of)),
    }),
    ...(revision === null ? [] : [t('search.atRevision', { revision: formatNumber(revision) })]),
    ...(since
      ? [t('search.since', { revision: formatNumber(since.revision), at: formatClock(since.at) })]
      : []),
    ...(undecoded > 0 ? [t('search.undecoded', { n: formatNumber(undecoded) }, undecoded)] : []),
    ...(doubt ? [t(`search.doubt.${doubt}`)] : []),
    ...(isPartial ? [t('search.partial')] : []),
  ]);
}

/** The columns for which a search has something to show. */
export function hitColumns({ query, job }: SearchState): readonly Column<HitColumn>[] {
  const column = (id: HitColumn, width: number) => ({ id, width, title: t(`search.columns.${id}`) });
  const stored = [column('size', 60), column('revision', 84), column('lease', 116)];
  return [
    { ...column('key', 200), grows: 1, names: true },
    ...(query.target === 'keys' ? [] : [{ ...column('value', 280), grows: 1, names: true }]),
    ...(job === null ? [] : stored.map((each) => ({ ...each, figures: true }))),
  ];
}

/** A cell's text around its match; all of it is `before` when it has none. */
function partsOf({ key, inKey, inValue, stored }: SearchHit, column: HitColumn): Snippet {
  const plain = (before = '') => ({ before, match: '', after: '' });
  const part = (from: number, to?: number) => toText(key.subarray(from, to));
  if (column === 'key')
    return inKey
      ? { before: part(0, inKey.from), match: part(inKey.from, inKey.to), after: part(inKey.to) }
      : plain(part(0));
  if (column === 'value') return inValue === 'masked' ? plain(t('search.masked')) : (inValue ?? plain());
  if (!stored) return plain();
  if (column === 'lease') return plain(stored.lease === null ? '' : leaseText(stored.lease));
  return plain(column === 'size' ? formatBytes(stored.size) : formatNumber(stored.modRevision));
}

/** A cell as it is copied. */
export function hitCell(hit: SearchHit, column: HitColumn): CopiedCell {
  const { before, match, after } = partsOf(hit, column);
  const text = before + match + after;
  if (hit.stored && column === 'size') return { text, value: hit.stored.size };
  return hit.stored && column === 'revision' ? { text, value: hit.stored.modRevision } : { text };
}

/** As `partsOf`, with only the end of each long part. */
export function drawnPartsOf(hit: SearchHit, column: HitColumn): Snippet {
  const { before, match, after } = partsOf(hit, column);
  return { before: shortenedToEnd(before), match: shortenedToEnd(match), after: shortenedToEnd(after) };
}
