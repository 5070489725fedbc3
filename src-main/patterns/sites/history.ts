import type { SiteChange } from '@shared/contract/patterns';

/** Revisions that are kept, and characters of all their keys and values. The newest is kept whatever its size. */
const [MOST_CHANGES, MOST_TEXT] = [100, 2 ** 18];

export type When = Omit<SiteChange, 'keys'>;
type ChangedKey = SiteChange['keys'][number];

/** The latest changes of a site. */
export class History {
  /** The newest first. */
  readonly #changes: { when: When; keys: Map<string, ChangedKey>; size: number }[] = [];
  #size = 0;

  get changes(): SiteChange[] {
    return this.#changes.flatMap(({ when, keys }) =>
      keys.size > 0 ? { ...when, keys: [...keys.values()] } : [],
    );
  }

  /** Keys of one revision become one change. Does nothing when the key reads as it did before. */
  add(when: When, key: ChangedKey): void {
    if (key.before === key.after) return;
    let [change] = this.#changes;
    // No real revision is so large here, but a server could send one without an end.
    if (change?.when.revision !== when.revision || change.size > 32 * MOST_TEXT) {
      change = { when, keys: new Map(), size: 0 };
      this.#changes.unshift(change);
    }
    const size = JSON.stringify(key).length;
    // Changes that were merged in the middle of a revision share it with the rest of that revision.
    const { before, lease = key.lease } = change.keys.get(key.name) ?? key;
    if (before === key.after) change.keys.delete(key.name);
    else change.keys.set(key.name, { ...key, before, lease });
    change.size += size;
    this.#size += size;
    while (this.#changes.length > (this.#size > MOST_TEXT ? 1 : MOST_CHANGES))
      this.#size -= this.#changes.pop()?.size ?? 0;
  }
}
