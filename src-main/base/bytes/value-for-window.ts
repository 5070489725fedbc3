import { MAX_VALUE } from '@shared/contract/values';
import { Failure } from '../failure';

/** A copy of a value for a window. VALUE_TOO_LARGE. */
export function valueForWindow(value: Uint8Array): Uint8Array {
  const [mib, limitMib] = [Math.ceil(value.length / 2 ** 20), MAX_VALUE / 2 ** 20];
  if (mib > limitMib) throw new Failure('VALUE_TOO_LARGE', { mib, limitMib });
  // A Buffer's own `slice` would not copy.
  return new Uint8Array(value);
}
