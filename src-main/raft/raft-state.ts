import type { Happening, RaftRole } from '@shared/contract/moments';
import type { Phase } from '@shared/contract/timeline';

/** A node's Raft role and condition at one time. */
export interface RaftState {
  readonly role: RaftRole | 'starting' | 'down' | 'unknown';
  readonly term: string | null;
  readonly isPaused: boolean;
  readonly isLearner: boolean;
  readonly isCutOff: boolean;
}

export const UNKNOWN: RaftState = {
  role: 'unknown',
  term: null,
  isPaused: false,
  isLearner: false,
  isCutOff: false,
};

/** The node's state after an event; the same object when nothing changes. */
export function nextRaftState(before: RaftState, what: Happening): RaftState {
  const without = (role: RaftState['role']) => ({ ...before, role, term: null, isPaused: false });
  if (what.kind === 'removed') return UNKNOWN;
  if (what.kind === 'starts') return without('starting');
  if (what.kind === 'ends' || what.kind === 'stops') return without('down');
  if (what.kind === 'reaches') return { ...before, isCutOff: what.isCutOff };
  // A leader that shuts down still hands over, and votes.
  if (before.role === 'down') return before;
  if (what.kind === 'became') return { ...before, role: what.role, term: what.term };
  if (what.kind === 'unseen') return without('unknown');
  if (what.kind === 'joins') return { ...before, isLearner: what.as === 'learner' };
  if (what.kind === 'pauses' || what.kind === 'resumes')
    return { ...before, isPaused: what.kind === 'pauses' };
  return before;
}

export function phaseOf({ role, isPaused, isLearner }: RaftState): Phase {
  if (isPaused) return 'paused';
  return role === 'follower' && isLearner ? 'learner' : role;
}
