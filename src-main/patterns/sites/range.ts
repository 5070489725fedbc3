import { prefixEnd } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { isSingleKey, type Site } from '@shared/contract/patterns';
import { bytesOf } from '@shared/escaped-text';

/** The keys of a site. */
export function rangeOf(site: Site): KeyRange {
  const key = bytesOf(site.prefix);
  return { key, rangeEnd: isSingleKey(site) ? new Uint8Array() : prefixEnd(key) };
}
