import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import type { When } from './history';

/** Twice what a site holds, and far more than its history keeps. */
const MAX_BYTES = 2 * 2 ** 20;
/** Three times what a site holds. A merge leaves two thirds at most: every old key deleted, and as many new keys. */
const MAX_CHANGES = 3000;

export interface Change {
  readonly key: string;
  /** Null for a key that was deleted. */
  readonly kv: KeyValue | null;
  readonly when: When;
}

/**
 * The changes of a site that are not shown yet. Converting values to text is slow. So when the changes get too large or too many,
 * only the latest one of each key is kept, and they are merged into one.
 */
export class Backlog {
  #changes: Change[] = [];
  #bytes = 0;

  /** `isShown`: whether the site had a key before these changes. */
  constructor(private readonly isShown: (key: string) => boolean) {}

  add(change: Change): void {
    this.#changes.push(change);
    this.#bytes += change.key.length + (change.kv?.value.length ?? 0);
    if (this.#bytes <= MAX_BYTES && this.#changes.length <= MAX_CHANGES) return;
    const latest = new Map(this.take().map((each) => [each.key, each]));
    const when = { ...change.when, isSum: true };
    this.#changes = [...latest.values()]
      .filter(({ key, kv }) => kv !== null || this.isShown(key))
      .map((each) => ({ ...each, when }));
  }

  /** Empties it. The oldest change comes first. */
  take(): readonly Change[] {
    const changes = this.#changes;
    [this.#changes, this.#bytes] = [[], 0];
    return changes;
  }
}
