import * as v from 'valibot';

/** The failures of changes of membership. See `failures.ts`. `member` is a name, or else an ID. */
export const memberFailures = {
  MEMBER_NOT_FOUND: v.object({ member: v.string() }),
  /** No endpoint leads to a voter that answers and knows a leader. */
  NO_VOTER_ANSWERS: v.object({}),
  /** Only the leader can hand over, and no endpoint leads to it. */
  LEADER_NOT_ASKED: v.object({ member: v.string() }),
  /** Without the member, at most `left` voters would be up. */
  QUORUM_NEEDS_MEMBER: v.object({ member: v.string(), left: v.number(), needed: v.number() }),
  PEER_URL_TAKEN: v.object({ url: v.string(), member: v.string() }),
  /** See `forgetsLearners`. */
  LEARNER_CANNOT_MOVE: v.object({ member: v.string(), version: v.string() }),
} as const;
