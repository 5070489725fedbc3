import { toText } from '@shared/bytes';

/** Enough of a key to find it. Bytes. */
const NAMED_BYTES = 200;
const NAMED_KEYS = 5;

/** A key for a failure, a title or the journal. */
export function keyText(key: Uint8Array): string {
  return toText(key.subarray(0, NAMED_BYTES)) + (key.length > NAMED_BYTES ? '…' : '');
}

/** Counts keys and names the first few, for a failure. */
export class NamedKeys {
  readonly data: { count: number; keys: string[] } = { count: 0, keys: [] };

  add(key: Uint8Array): void {
    if (this.data.count++ < NAMED_KEYS) this.data.keys.push(keyText(key));
  }
}
