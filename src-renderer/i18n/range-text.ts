import { toText } from '@shared/bytes';
import type { FailureValue, PermittedRange } from '@shared/contract/base/failures';
import type { KeyRange } from '@shared/contract/keys';
import { kindOfRange } from '@shared/key-ranges';
import { formatList } from './list';
import { t } from './text';

/** A range as a person reads it. */
export function rangeText(range: KeyRange): string {
  const [kind, key] = [kindOfRange(range), toText(range.key)];
  return kind === 'key' ? key : t(`keys.range.${kind}`, { key, end: toText(range.rangeEnd) });
}

/** Ranges that a sentence names, at most. */
const NAMED_RANGES = 5;

/** Ranges, each with what is permitted in it. */
export function permittedText(parts: readonly PermittedRange[]): string {
  const named = parts
    .slice(0, NAMED_RANGES)
    .map((part) => t(`actions.permitted.${part.access}`, { keys: rangeText(part) }));
  const more = parts.length - named.length;
  return formatList(more > 0 ? [...named, t('actions.permitted.more', { n: more })] : named);
}

/** The parts of what was refused on which all of `access` is permitted. */
export function partsFor(failure: FailureValue | null, access: 'read' | 'readwrite'): KeyRange[] {
  const parts = failure?.code === 'PERMISSION_DENIED' ? (failure.data.permitted ?? []) : [];
  return parts
    .filter((part) => part.access === access || part.access === 'readwrite')
    .map(({ key, rangeEnd }) => ({ key, rangeEnd }));
}
