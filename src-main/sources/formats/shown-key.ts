import { toText } from '@shared/bytes';
import { MAX_PATH } from '@shared/contract/keys';
import { truncated } from '../../base/bytes/truncate';

/** A key as a failure names it: escaped, and cut when it is long. */
export function shownKey(key: Uint8Array): string {
  return truncated(toText(key.subarray(0, MAX_PATH)));
}
