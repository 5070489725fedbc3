import { toText } from '@shared/bytes';

/** Enough of a key to find it. Bytes. */
const NAMED_BYTES = 200;

/** A key for a failure, a title or the journal. */
export function keyText(key: Uint8Array): string {
  return toText(key.subarray(0, NAMED_BYTES)) + (key.length > NAMED_BYTES ? '…' : '');
}

/** Counts keys and names the first few, for a failure. */
export class NamedKeys {
  static readonly MAX = 5;
  readonly data: { count: number; keys: string[] } = { count: 0, keys: [] };

  add(key: Uint8Array): void {
    if (this.data.count++ < NamedKeys.MAX) this.data.keys.push(keyText(key));
  }
}
