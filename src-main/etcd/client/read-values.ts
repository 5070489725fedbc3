import { createHash } from 'node:crypto';
import type { KeyValue } from '../gen/mvcc_pb';

/** Far more keys than all windows have open. */
const MAX_KEYS = 256;

const digestOf = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('base64');

/** Remembers the values of recently opened keys. It keeps only hashes, so large values cost no more memory. */
export class ReadValues {
  readonly #known = new Map<string, { readonly modRevision: bigint; readonly digest: string }>();

  /**
   * Notes a key as it is at `revision`. If that contradicts an earlier read, because the value differs or the mod revision
   * went back, returns the earlier mod revision. Otherwise returns null.
   */
  note({ key, value, modRevision }: KeyValue, revision: bigint): bigint | null {
    const [name, digest] = [digestOf(key), digestOf(value)];
    const known = this.#known.get(name);
    // An answer that was overtaken by a newer one.
    if (known && revision < known.modRevision) return null;
    this.#known.delete(name);
    this.#known.set(name, { modRevision, digest });
    const [oldest] = this.#known.keys();
    if (oldest && this.#known.size > MAX_KEYS) this.#known.delete(oldest);
    if (!known || modRevision > known.modRevision) return null;
    return modRevision < known.modRevision || digest !== known.digest ? known.modRevision : null;
  }

  clear(): void {
    this.#known.clear();
  }
}
