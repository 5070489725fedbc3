import type { PlaygroundState } from '@shared/contract/playground';

type Journal = PlaygroundState['journal'];
type Line = Journal[number];

const MAX_LINES = 60;

/** Whether it says that a worker got the lock. */
export function isHandover(what: Line['what'] | undefined): boolean {
  return what !== undefined && 'kind' in what && what.kind === 'locks';
}

/** The journal with a newer line. Of several handovers in a row it keeps the first and the latest, and counts the rest. */
export function withLine(journal: Journal, line: Line): Journal {
  const [last, before] = journal;
  if (last && [line, last, before].every((each) => isHandover(each?.what)))
    return [{ ...line, skipped: (last.skipped ?? 0) + 1 }, ...journal.slice(1)];
  return [line, ...journal.slice(0, MAX_LINES - 1)];
}
