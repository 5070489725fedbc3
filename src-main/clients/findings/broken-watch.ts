import type { KeyRange } from '@shared/contract/keys';
import { covers } from '@shared/key-ranges';
import { isWithin } from '../../etcd/ranges';
import type { SeenWatch } from '../../local/relay/traffic/report';
import type { Gap, GapContent } from './history';
import type { Outages } from './outages';
import { keysOf, overlaps } from './seen-range';
import { isoAt, type Suspicion } from './suspicion';

/** A correct client may open its new watch first, and read the keys then. */
const REREAD_MS = 3000;
/** A client that reads more different keys of the range than these is taken to have read all. */
const MAX_READS = 1000;

export interface Watch extends SeenWatch {
  readonly range: KeyRange;
}

export interface Read {
  readonly range: KeyRange;
  readonly revision: bigint;
}

export interface Loss {
  readonly at: number;
  readonly cause: 'lost' | 'server' | 'compaction';
  readonly member: string;
}

/** The revision after which a watch's events begin. */
function startOf({ startRevision, createdRevision }: SeenWatch): bigint {
  return startRevision === '0' ? BigInt(createdRevision ?? 0) : BigInt(startRevision) - 1n;
}

/** A watch that ended without its client's wish, until it is known that the client has missed nothing. */
export class BrokenWatch {
  readonly watch: Watch;
  readonly loss: Loss;
  /** The last revision that it delivered. */
  readonly #reached: bigint;
  /** The last revision of its keys that the client knows, also from reads. */
  #known: bigint;
  readonly #reads = new Map<string, Read>();
  #next: Watch | null = null;
  #content: GapContent | null = null;
  #isExcused = false;

  constructor(watch: Watch, loss: Loss) {
    this.watch = watch;
    this.loss = loss;
    const [start, last] = [startOf(watch), BigInt(watch.lastRevision ?? 0)];
    this.#known = this.#reached = last > start ? last : start;
  }

  get isResumed(): boolean {
    return this.#next !== null;
  }

  /** Whether it is resumed, and the client has missed nothing. */
  get isMended(): boolean {
    if (!this.#next) return false;
    if (this.#isExcused || this.#known >= startOf(this.#next)) return true;
    return this.#content?.changes.length === 0 && !this.#content.isPartial;
  }

  /** What etcd's history must still be asked about. */
  get gap(): Gap | null {
    if (!this.#next || this.#content) return null;
    return { range: this.watch.range, after: this.#known, upTo: startOf(this.#next) };
  }

  resume(next: Watch): void {
    this.#next = next;
    if (!covers(next.range, this.watch.range)) this.excuse();
  }

  /** The client may have read its keys unseen. A gap whose content is known stays. */
  excuse(): void {
    if (!this.#content) this.#isExcused = true;
  }

  read(id: string, read: Read): void {
    if (this.#isExcused || !overlaps(read.range, this.watch.range)) return;
    if (covers(read.range, this.watch.range) && read.revision > this.#known) this.#known = read.revision;
    this.#reads.set(id, read);
    if (this.#content) this.fill(this.#content);
    else if (this.#reads.size > MAX_READS) this.excuse();
  }

  /** Keeps the changes that the client wanted, and has not read since. */
  fill({ changes, isPartial }: GapContent): void {
    const reads = [...this.#reads.values()];
    const missed = changes.filter(
      ({ key, revision, type }) =>
        !this.watch.filters.includes(type) &&
        !reads.some(
          (read) => read.revision >= revision && isWithin(key, read.range.key, read.range.rangeEnd),
        ),
    );
    this.#content = { changes: missed, isPartial };
    this.#reads.clear();
  }

  suspicion(now: number, outages: Outages): Suspicion {
    const { id, range } = this.watch;
    const { at, cause, member } = this.loss;
    const known = { keys: keysOf(range), lostAt: isoAt(at), revision: String(this.#reached) };
    if (!this.#next) {
      const state = now >= outages.deadlineAfter(at) ? 'due' : 'undecided';
      return { id, state, evidence: { kind: 'watch-lost', ...known, cause, member } };
    }
    const { changes, isPartial } = this.#content ?? { changes: [], isPartial: true };
    const [first, last] = [changes[0], changes.at(-1)];
    const hadTime = now >= this.#next.requestedAt + REREAD_MS && !outages.hasAny(now - REREAD_MS, now);
    return {
      id,
      state: this.#content && hadTime ? 'due' : 'undecided',
      evidence: {
        kind: 'missed-revisions',
        ...known,
        resumedAt: String(startOf(this.#next) + 1n),
        isFromNow: this.#next.startRevision === '0',
        missed:
          first && last
            ? {
                first: String(first.revision),
                last: String(last.revision),
                changes: changes.length,
                isPartial,
              }
            : null,
      },
    };
  }
}
