import type { SiteChange } from '@shared/contract/patterns';

/** Revisions that are kept, and characters of all their keys and values. The newest is kept whatever its size. */
const [MAX_CHANGES, MAX_TEXT] = [100, 2 ** 18];

export type When = Omit<SiteChange, 'keys'>;
type ChangedKey = SiteChange['keys'][number];

/** Whether a key has the same value and the same lease as before. */
const isUnchanged = ({ before, after, lease }: ChangedKey) =>
  before === after && (after === null || lease === undefined);

/** The latest changes of a site. */
export class History {
  /** The newest first. */
  readonly #changes: { when: When; keys: Map<string, ChangedKey>; size: number }[] = [];
  #size = 0;
  #hasDropped = false;

  get changes(): SiteChange[] {
    return this.#changes.flatMap(({ when, keys }) =>
      keys.size > 0 ? { ...when, keys: [...keys.values()] } : [],
    );
  }

  /** Keys of one revision become one change. Does nothing when the key is as it was before. */
  add(when: When, key: ChangedKey): void {
    if (isUnchanged(key)) return;
    let [change] = this.#changes;
    if (change?.when.revision !== when.revision) {
      change = { when, keys: new Map(), size: 0 };
      this.#changes.unshift(change);
    }
    const size = JSON.stringify(key).length;
    // Changes that were merged in the middle of a revision share it with the rest of that revision.
    const { before, maskedBefore, lease = key.lease } = change.keys.get(key.name) ?? key;
    const merged = { ...key, before, maskedBefore, lease };
    if (isUnchanged(merged)) change.keys.delete(key.name);
    else change.keys.set(key.name, merged);
    change.size += size;
    this.#size += size;
    this.#dropOldest();
  }

  /** Adds changes from before its own. Does nothing once it has dropped some, because there would be a gap. */
  addEarlier(earlier: History): void {
    if (this.#hasDropped) return;
    this.#changes.push(...earlier.#changes);
    this.#size += earlier.#size;
    this.#dropOldest();
  }

  #dropOldest(): void {
    while (this.#changes.length > (this.#size > MAX_TEXT ? 1 : MAX_CHANGES)) {
      this.#size -= this.#changes.pop()?.size ?? 0;
      this.#hasDropped = true;
    }
  }
}
