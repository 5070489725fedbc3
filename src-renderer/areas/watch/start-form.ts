import { fromText } from '@shared/bytes';
import type { FailureValue } from '@shared/contract/base/failures';
import { MAX_INT64 } from '@shared/contract/base/numbers';
import { defaultOptions, type WatchFrom, type WatchOptions, type WatchRange } from '@shared/contract/watch';
import type { TextKey } from '../../i18n/text';
import { defineKeptForm } from '../../ui/form/kept-form';
import type { TypedNumber } from '../../ui/form/typed-number';

/** The input of the form for a new watch. */
export interface StartInput {
  readonly kind: WatchRange['kind'];
  readonly key: string;
  /** The first key after a range; empty for a range without an end. */
  readonly end: string;
  readonly from: 'now' | 'minutes' | 'revision';
  readonly minutes: TypedNumber;
  readonly revision: string;
}

export const useStartForms = defineKeptForm('watch', (): StartInput & WatchOptions => ({
  ...defaultOptions,
  kind: 'all',
  key: '',
  end: '',
  from: 'now',
  minutes: 10,
  revision: '',
}));

/** Why a field is invalid. */
export type Mistake =
  | { readonly field: 'key' | 'end' | 'minutes' | 'revision'; readonly failure: FailureValue | TextKey }
  /** Not about a field. */
  | { readonly field: null; readonly error: unknown };

type Checked =
  | { readonly ok: true; readonly range: WatchRange; readonly from: WatchFrom }
  | { readonly ok: false; readonly mistake: Mistake };

/** Validates the form as far as the window can. */
export function checkStart({ from, minutes, revision, ...keys }: StartInput): Checked {
  const range = rangeOf(keys);
  if ('field' in range) return { ok: false, mistake: range };
  if (from === 'now') return { ok: true, range, from: null };
  if (from === 'minutes')
    return typeof minutes === 'number' && minutes > 0
      ? { ok: true, range, from: { minutes } }
      : { ok: false, mistake: { field: 'minutes', failure: 'watch.start.noMinutes' } };
  const digits = revision.replace(/[\s,]/g, '');
  const wrong = wrongWith(digits);
  if (wrong) return { ok: false, mistake: { field: 'revision', failure: wrong } };
  return { ok: true, range, from: BigInt(digits).toString() };
}

function wrongWith(digits: string): TextKey | null {
  if (!/^0*[1-9]\d*$/.test(digits)) return 'watch.start.notARevision';
  return BigInt(digits) > MAX_INT64 ? 'watch.start.noSuchRevision' : null;
}

function rangeOf({ kind, ...typed }: Pick<StartInput, 'kind' | 'key' | 'end'>): WatchRange | Mistake {
  if (kind === 'all') return { kind };
  const key = bytesOf('key', typed.key);
  if ('field' in key) return key;
  if (key.length === 0)
    return {
      field: 'key',
      failure: kind === 'prefix' ? 'watch.start.prefixEmpty' : { code: 'KEY_EMPTY', data: {} },
    };
  if (kind !== 'range') return { kind, key };
  if (typed.end === '') return { kind, key, rangeEnd: Uint8Array.of(0) };
  const rangeEnd = bytesOf('end', typed.end);
  if ('field' in rangeEnd) return rangeEnd;
  const differs = rangeEnd.findIndex((byte, at) => byte !== key[at]);
  const isAfter = (rangeEnd[differs] ?? -1) > (key[differs] ?? -1);
  return isAfter ? { kind, key, rangeEnd } : { field: 'end', failure: 'watch.start.endTooEarly' };
}

function bytesOf(field: 'key' | 'end', text: string): Uint8Array | Mistake {
  const parsed = fromText(text);
  if (parsed.ok) return parsed.bytes;
  return { field, failure: { code: 'ESCAPE_INVALID', data: { position: parsed.at, found: parsed.found } } };
}

/** Which field a refusal of the engine belongs to. */
export function mistakeOf(error: unknown, failure: FailureValue | null): Mistake {
  if (failure?.code === 'KEY_EMPTY' || failure?.code === 'PERMISSION_DENIED')
    return { field: 'key', failure };
  if (failure?.code === 'REVISION_COMPACTED' || failure?.code === 'REVISION_FUTURE')
    return { field: 'revision', failure };
  return { field: null, error };
}
