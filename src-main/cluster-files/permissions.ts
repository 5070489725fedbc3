import { bytesEqual, fromText, prefixEnd, toText } from '@shared/bytes';
import type { Permission } from '@shared/contract/access';
import { isBefore } from '@shared/key-ranges';
import type { WrittenPermission } from './schema';

/** etcd's word for "from the first key" and for "to the last one". */
const OPEN = Uint8Array.of(0);

/** A permission as etcd takes it, or the kind of problem that it has. Its keys are escaped. */
export function permissionOf({ access, ...range }: WrittenPermission): Permission | 'range' | 'escape' {
  const read = [range.key, range.prefix, range.from, range.to].map((text) =>
    text === undefined ? null : fromText(text),
  );
  if (read.some((each) => each?.ok === false)) return 'escape';
  const [key, prefix, from, to] = read.map((each) => (each?.ok ? each.bytes : null));
  if ([key, prefix, from].filter(Boolean).length > 1 || (to && !(from && isBefore(from, to)))) return 'range';
  if (key) return { access, key, rangeEnd: new Uint8Array() };
  if (prefix) return { access, key: prefix.length > 0 ? prefix : OPEN, rangeEnd: prefixEnd(prefix) };
  return from ? { access, key: from, rangeEnd: to ?? OPEN } : 'range';
}

/** The other way round. */
export function writtenPermission({ access, key, rangeEnd }: Permission): WrittenPermission {
  const isEndless = bytesEqual(rangeEnd, OPEN);
  if (rangeEnd.length === 0) return { key: toText(key), access };
  if (isEndless && bytesEqual(key, OPEN)) return { prefix: '', access };
  if (bytesEqual(rangeEnd, prefixEnd(key))) return { prefix: toText(key), access };
  return { from: toText(key), ...(!isEndless && { to: toText(rangeEnd) }), access };
}
