import type { Happening, RaftRole } from '@shared/contract/moments';
import type { Phase } from '@shared/contract/timeline';

/** What is known of a node at one time. */
export interface Standing {
  readonly role: RaftRole | 'starting' | 'down' | 'unknown';
  readonly term: string | null;
  readonly isPaused: boolean;
  readonly isLearner: boolean;
  readonly isCutOff: boolean;
}

export const UNKNOWN: Standing = {
  role: 'unknown',
  term: null,
  isPaused: false,
  isLearner: false,
  isCutOff: false,
};

/** What a node is after something happened to it; the same object when that changes nothing. */
export function standingAfter(before: Standing, what: Happening): Standing {
  const without = (role: Standing['role']) => ({ ...before, role, term: null, isPaused: false });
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

export function phaseOf({ role, isPaused, isLearner }: Standing): Phase {
  if (isPaused) return 'paused';
  return role === 'follower' && isLearner ? 'learner' : role;
}
