import { eachInSlices, sortedInSlices } from '../../base/scheduling/slices';
import type { LogRecord } from '../../logs/record';
import { type RaftEvent, raftEvent } from '../../raft/raft-event';

interface Line {
  readonly at: number;
  readonly node: string;
  readonly record: LogRecord;
  /** Whether it is a line of Raft whose time has no fraction of a second. */
  readonly isRounded: boolean;
}

/** The steps of a term, in the order in which they cause each other. Pre-votes prepare the next term. */
const STEPS = ['stand', 'vote', 'win', 'follow', 'ask', 'answer', 'count'] as const;

/**
 * Times in whole seconds do not order the lines of an election, so Raft's own order does: a request comes before its
 * vote, and that before the victory. A line moves only within its second. `lines` are sorted by time, and each node's
 * lines keep their order. Works in slices, and rejects as `signal` does.
 */
export async function inCausalOrder<T extends Line>(
  lines: readonly T[],
  signal?: AbortSignal,
): Promise<readonly T[]> {
  const ranked: { line: T; second: number; rank: number }[] = [];
  const latest = new Map<string, (typeof ranked)[number]>();
  await eachInSlices(signal, lines, (line) => {
    const second = Math.floor(line.at / 1e6);
    const before = latest.get(line.node);
    const own = rankOf(raftEvent(line.record.message));
    const each = { line, second, rank: Math.max(own, before?.second === second ? before.rank : 0) };
    latest.set(line.node, each);
    ranked.push(each);
  });
  const ordered = await sortedInSlices(
    signal,
    ranked,
    (one, other) => one.second - other.second || one.rank - other.rank,
  );
  const moved: T[] = [];
  const ownTimes = new Map<string, number>();
  let raftTime = 0;
  await eachInSlices(signal, ordered, ({ line }) => {
    const at = Math.max(line.at, ownTimes.get(line.node) ?? 0, line.isRounded ? raftTime : 0);
    if (line.isRounded) raftTime = at;
    ownTimes.set(line.node, at);
    moved.push({ ...line, at });
  });
  return sortedInSlices(signal, moved, (one, other) => one.at - other.at);
}

function rankOf(event: RaftEvent | null): number {
  const step = event && stepOf(event);
  return step && 'term' in event ? Number(event.term) * STEPS.length + STEPS.indexOf(step) : 0;
}

function stepOf(event: RaftEvent): (typeof STEPS)[number] | null {
  if (event.kind === 'became')
    return ({ candidate: 'stand', follower: 'vote', leader: 'win', 'pre-candidate': 'ask' } as const)[
      event.role
    ];
  if (event.kind === 'follows') return 'follow';
  if (event.kind === 'hands-over') return 'ask';
  if (event.kind === 'takes-over') return 'answer';
  if (event.kind === 'votes') return event.ballot === 'vote' ? 'vote' : 'answer';
  if (event.kind === 'hears' && event.peer !== event.own) return event.ballot === 'vote' ? 'win' : 'count';
  return null;
}
