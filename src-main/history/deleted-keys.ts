import { type DeletedKey, MAX_LISTED } from '@shared/contract/history';
import type { Findings, Search } from './lookback';
import { replay } from '../etcd/past/replay';

/** A key as a string of its bytes, which sorts as they do, and the revision of its deletion. */
type Deletion = readonly [key: string, revision: bigint];

const latestFirst = ([key, revision]: Deletion, [otherKey, other]: Deletion) =>
  Number(other - revision) || (key < otherKey ? -1 : 1);

/** The keys of some ranges whose last change was a deletion. Keeps no values. */
export class DeletedKeys implements Findings<DeletedKey> {
  #deleted = new Map<string, bigint>();
  /** null after a change. */
  #sorted: readonly Deletion[] | null = null;
  #isCut = false;

  constructor(private readonly search: Search) {}

  get length(): number {
    return Math.min(this.#deleted.size, MAX_LISTED);
  }

  rows(from: number, to: number): readonly DeletedKey[] {
    return this.#latest()
      .slice(from, to)
      .map(([key, revision]) => ({
        key: new Uint8Array(Buffer.from(key, 'latin1')),
        revision: String(revision),
      }));
  }

  async find(): Promise<void> {
    const { ranges, oldest, newest, after, tell } = this.search;
    await replay(this.search, {
      ranges,
      after,
      upTo: newest,
      take: ({ key, modRevision }, isDeleted) => this.#note(key, isDeleted ? modRevision : null),
      progress: (revision) => tell({ reached: String(revision) }),
    });
    const isCut = this.#isCut || this.#deleted.size > MAX_LISTED;
    tell({ isCut, hasMore: after > oldest && !isCut });
  }

  #note(key: Uint8Array, deletedAt: bigint | null): void {
    const name = Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
    if (deletedAt !== null) this.#deleted.set(name, deletedAt);
    else if (!this.#deleted.delete(name)) return;
    this.#sorted = null;
    if (this.#deleted.size < 2 * MAX_LISTED) return;
    this.#deleted = new Map(this.#latest());
    this.#isCut = true;
  }

  #latest(): readonly Deletion[] {
    return (this.#sorted ??= [...this.#deleted].sort(latestFirst).slice(0, MAX_LISTED));
  }
}
