import { createHash } from 'node:crypto';
import type { KeyValue } from '../gen/mvcc_pb';

/** Far more keys than all windows have open. */
const MOST_KEYS = 256;

const digestOf = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('base64');

/** What the keys that were opened last have been read as. It keeps only hashes, so its size does not depend on theirs. */
export class ReadValues {
  readonly #known = new Map<string, { readonly modRevision: bigint; readonly digest: string }>();

  /**
   * Notes a key as it is at `revision`. Returns the revision of an earlier read's change that this one contradicts, with
   * another value or an older change; null when both can be of one history.
   */
  note({ key, value, modRevision }: KeyValue, revision: bigint): bigint | null {
    const [name, digest] = [digestOf(key), digestOf(value)];
    const known = this.#known.get(name);
    // An answer that was overtaken by a newer one.
    if (known && revision < known.modRevision) return null;
    this.#known.delete(name);
    this.#known.set(name, { modRevision, digest });
    const [oldest] = this.#known.keys();
    if (oldest && this.#known.size > MOST_KEYS) this.#known.delete(oldest);
    if (!known || modRevision > known.modRevision) return null;
    return modRevision < known.modRevision || digest !== known.digest ? known.modRevision : null;
  }

  clear(): void {
    this.#known.clear();
  }
}
