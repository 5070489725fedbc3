import type { KeyRange } from '@shared/contract/keys';
import type { SeenCall, SeenWatch } from '../../local/relay/traffic/report';
import { BrokenWatch, type Read, type Watch } from './broken-watch';
import { idOfRange, overlaps, rangeOf, type SeenRange } from './seen-range';

const MAX_BROKEN = 500;

/** The methods whose answers can tell a client what it has missed. */
export const READING_METHODS = ['Range', 'RangeStream', 'Txn'];

/** Pairs each watch that a process lost with the one that took its place. */
export class Watches {
  readonly #open = new Map<string, Watch>();
  #broken: BrokenWatch[] = [];
  readonly counts = { lost: 0, resumed: 0 };

  get broken(): readonly BrokenWatch[] {
    return this.#broken;
  }

  ranges(): KeyRange[] {
    return [...this.#open.values()].map(({ range }) => range);
  }

  /** Takes the watches of one report. `memberOf` names the member that a connection leads to. */
  see(seen: readonly SeenWatch[], memberOf: (connection: string) => string): void {
    const fresh: Watch[] = [];
    const lost: BrokenWatch[] = [];
    for (const each of seen) {
      if (each.createdRevision === null) continue;
      const before = this.#open.get(each.id);
      const watch = { ...each, range: before?.range ?? rangeOf(each) };
      const { id, end, connection } = watch;
      if (!before) fresh.push(watch);
      if (end) this.#open.delete(id);
      else this.#open.set(id, watch);
      if (end && end.by !== 'client' && this.#broken.length + lost.length < MAX_BROKEN)
        lost.push(new BrokenWatch(watch, { at: end.at, cause: end.by, member: memberOf(connection) }));
    }
    this.#pair(this.#broken, fresh);
    // A watch that was open all along may have delivered what the lost one did not.
    if (lost.length > 0) this.#pair(lost, [...new Set([...fresh, ...this.#open.values()])]);
    this.#broken.push(...lost);
    this.counts.lost += lost.length;
  }

  /** Takes the calls of one report, after its watches. */
  seeReads(calls: readonly SeenCall[]): void {
    if (this.#broken.length === 0) return;
    const reads = new Map<string, Read>();
    for (const call of calls) {
      if (call.status !== 0 || call.revision === null) continue;
      const revision = BigInt(call.revision);
      for (const range of rangesRead(call))
        if (revision > (reads.get(idOfRange(range))?.revision ?? 0n))
          reads.set(idOfRange(range), { range: rangeOf(range), revision });
    }
    for (const broken of this.#broken) for (const [id, read] of reads) broken.read(id, read);
  }

  /** The process may have made reads until then that were not decoded. */
  excuseUntil(at: number): void {
    for (const broken of this.#broken) if (broken.loss.at < at) broken.excuse();
  }

  forgetMended(): void {
    this.#broken = this.#broken.filter(({ isMended }) => !isMended);
  }

  #pair(lost: readonly BrokenWatch[], candidates: readonly Watch[]): void {
    const waiting = lost.filter(({ isResumed }) => !isResumed);
    const earliest = Math.min(...waiting.map(({ loss }) => loss.at));
    const mayFollow = (at: number, { end, requestedAt }: Watch) => end === null || requestedAt >= at;
    const later = candidates
      .filter((each) => mayFollow(earliest, each))
      .sort((some, other) => some.requestedAt - other.requestedAt);
    for (const broken of waiting) {
      const { watch, loss } = broken;
      const fits = (each: Watch) => each.id !== watch.id && mayFollow(loss.at, each);
      const next =
        later.find((each) => each.key === watch.key && each.rangeEnd === watch.rangeEnd && fits(each)) ??
        later.find((each) => fits(each) && overlaps(each.range, watch.range));
      if (!next) continue;
      broken.resume(next);
      this.counts.resumed++;
    }
  }
}

function rangesRead({ method, key, rangeEnd, reads }: SeenCall): readonly SeenRange[] {
  if (method === 'Txn') return reads;
  return key !== null && READING_METHODS.includes(method) ? [{ key, rangeEnd }] : [];
}
