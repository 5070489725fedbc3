import { type HistoryLine, seenBy } from './history';

/** An operation that happened, and its revision. */
interface Placed {
  readonly line: HistoryLine;
  readonly revision: bigint;
}

/**
 * Finds the operations in a complete history that break etcd's guarantees: those with an older revision than one
 * acknowledged before they were sent, and reads and swaps that saw another value than the latest one at their revision.
 * A write without an answer may have happened at any time after it was sent, but only once.
 */
export function contradictionsIn(lines: readonly HistoryLine[]): readonly HistoryLine[] {
  const answered = lines.flatMap((line) =>
    line.outcome === 'ok' ? { line, revision: BigInt(line.revision ?? 0) } : [],
  );
  const all = [...seenWrites(lines, answered), ...answered];
  const ofKeys = new Map<string, Placed[]>(all.map(({ line }) => [line.key, []]));
  for (const operation of all) ofKeys.get(operation.line.key)?.push(operation);
  return [...new Set([...outOfOrder(all), ...[...ofKeys.values()].flatMap(untrueReads)])];
}

/** The writes without an answer whose value somebody saw, each at the latest revision that it can have. */
function seenWrites(lines: readonly HistoryLine[], answered: readonly Placed[]): readonly Placed[] {
  const firstSeen = new Map<string | null | undefined, bigint>();
  for (const { line, revision } of answered) {
    const at = line.operation === 'get' ? revision : revision - 1n;
    if (at <= (firstSeen.get(seenBy(line)) ?? at)) firstSeen.set(seenBy(line), at);
  }
  return lines.flatMap((line) => {
    const revision = line.outcome === 'unknown' ? firstSeen.get(line.value) : undefined;
    return revision === undefined ? [] : { line: { ...line, answeredAt: Number.MAX_VALUE }, revision };
  });
}

/** The keys that are gone, or have an older revision than that of their last acknowledged write. */
export function missingKeys(
  latest: ReadonlyMap<string, bigint>,
  found: ReadonlyMap<string, bigint>,
): readonly string[] {
  return [...latest].flatMap(([key, revision]) => ((found.get(key) ?? 0n) < revision ? key : []));
}

/** The revision of the last acknowledged write to a key, up to `revision`; 0 when there is none. */
export function lastWriteTo(key: string, revision: bigint, lines: readonly HistoryLine[]): bigint {
  return lines
    .filter((line) => line.key === key && line.operation === 'put')
    .map((line) => BigInt(line.revision ?? 0))
    .reduce((last, each) => (each > last && each <= revision ? each : last), 0n);
}

function outOfOrder(all: readonly Placed[]): readonly HistoryLine[] {
  const sent = all.toSorted((one, other) => one.line.sentAt - other.line.sentAt);
  const answered = all.toSorted((one, other) => one.line.answeredAt - other.line.answeredAt);
  const wrong: HistoryLine[] = [];
  let latest = 0n;
  let next = 0;
  for (const { line, revision } of sent) {
    for (; (answered[next]?.line.answeredAt ?? Infinity) < line.sentAt; next++) {
      const before = answered[next]?.revision ?? 0n;
      if (before > latest) latest = before;
    }
    // Each write has a revision of its own.
    if (revision < latest || (revision === latest && line.operation === 'put')) wrong.push(line);
  }
  return wrong;
}

/** `ofKey` are the operations on one key. */
function untrueReads(ofKey: readonly Placed[]): readonly HistoryLine[] {
  const wrong: HistoryLine[] = [];
  let now: string | null = null;
  for (const { line } of ofKey.toSorted(byRevision)) {
    const seen = seenBy(line);
    if (seen !== undefined && seen !== now) wrong.push(line);
    if (line.operation === 'put') now = line.value;
  }
  return wrong;
}

/** A read at the revision of a write sees that. */
function byRevision(one: Placed, other: Placed): number {
  if (one.revision !== other.revision) return one.revision < other.revision ? -1 : 1;
  return Number(one.line.operation === 'get') - Number(other.line.operation === 'get');
}
