import { bytesEqual, fromText, prefixEnd, toText } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { isBefore } from '@shared/key-ranges';
import { t } from '../../../i18n/text';

export const rangeKinds = ['key', 'prefix', 'range'] as const;

/** Keys as the user types them, in the escaped notation. */
export interface RangeForm {
  kind: (typeof rangeKinds)[number];
  key: string;
  /** Of a range; empty for one without an end. */
  end: string;
}

type ReadRange =
  | { readonly ok: true; readonly range: KeyRange }
  | { readonly ok: false; readonly field: 'key' | 'end'; readonly mistake: string };

/** The first key there can be. As the end of a range, it means "no end". */
const ZERO = Uint8Array.of(0);

export function rangeFormOf({ key, rangeEnd }: KeyRange): RangeForm {
  if (rangeEnd.length === 0) return { kind: 'key', key: toText(key), end: '' };
  const isOpen = bytesEqual(rangeEnd, ZERO);
  if (isOpen && bytesEqual(key, ZERO)) return { kind: 'prefix', key: '', end: '' };
  if (bytesEqual(rangeEnd, prefixEnd(key))) return { kind: 'prefix', key: toText(key), end: '' };
  return { kind: 'range', key: toText(key), end: isOpen ? '' : toText(rangeEnd) };
}

/** The range as etcdctl would send it, or what is wrong with the form. */
export function readRange(form: RangeForm): ReadRange {
  const [first, last] = [fromText(form.key), fromText(form.kind === 'range' ? form.end : '')];
  if (!first.ok) return badEscape('key', first);
  if (!last.ok) return badEscape('end', last);
  if (form.kind === 'key' && form.key === '')
    return { ok: false, field: 'key', mistake: t('access.range.noKey') };
  const key = form.key === '' ? ZERO : first.bytes;
  if (form.kind === 'key') return { ok: true, range: { key, rangeEnd: last.bytes } };
  if (form.kind === 'prefix') return { ok: true, range: { key, rangeEnd: prefixEnd(first.bytes) } };
  if (form.end === '') return { ok: true, range: { key, rangeEnd: ZERO } };
  if (!isBefore(key, last.bytes)) return { ok: false, field: 'end', mistake: t('access.range.endTooEarly') };
  return { ok: true, range: { key, rangeEnd: last.bytes } };
}

function badEscape(field: 'key' | 'end', { found, at }: { found: string; at: number }): ReadRange {
  return { ok: false, field, mistake: t('keys.create.escape', { found, position: at + 1 }) };
}
