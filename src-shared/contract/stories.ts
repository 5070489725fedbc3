import * as v from 'valibot';
import { ballot, count, duration, ending, micros, node, refusal, term } from './moments';
import { testimony } from './playground';

/** What keeps a node from taking part. */
const absence = v.picklist([...ending.options, 'paused', 'cut-off']);
export type Absence = v.InferOutput<typeof absence>;

/** Since the story's cause; null when nobody saw one. */
const after = v.nullable(duration);

/** One sentence of a story, as data. */
const fact = v.variant('kind', [
  /** `led` is the term in which it led; null for a follower. */
  v.object({ kind: v.literal('leaves'), how: absence, led: v.nullable(term) }),
  /** `term` is the one in which the peer led; null for a follower. */
  v.object({ kind: v.literal('disconnects'), peer: node, term: v.nullable(term) }),
  v.object({ kind: v.literal('no-answer'), term }),
  /** A remote leader answers that nobody leads. */
  v.object({ kind: v.literal('no-leader'), term }),
  v.object({ kind: v.literal('hands-over'), peer: node }),
  v.object({ kind: v.literal('steps-down'), after }),
  v.object({
    kind: v.literal('toppled'),
    peer: node,
    term,
    peerTerm: v.optional(term),
    hasPreVote: v.boolean(),
  }),
  /** It no longer follows the peer, and no log shows why. A leader names itself. */
  v.object({ kind: v.literal('lost'), peer: node }),
  v.object({ kind: v.literal('notices'), ballot, after }),
  v.object({ kind: v.literal('refuses'), peer: node, refusal }),
  /** At most `together` of the voters run and reach each other. */
  v.object({ kind: v.literal('no-quorum'), together: count, voters: count }),
  /** Rounds that won no majority. `raisedTo`: the term that they led to; null when all were pre-votes. */
  v.object({ kind: v.literal('in-vain'), rounds: count, raisedTo: v.nullable(term) }),
  /** Rounds in a row that no other node answered. `took` is from the start of the first to the start of the last. */
  v.object({ kind: v.literal('unanswered'), ballot, rounds: count, took: duration }),
  v.object({ kind: v.literal('cannot-connect'), peer: node, isRefused: v.boolean() }),
  /** Its log ends while it has no leader. */
  v.object({ kind: v.literal('ends-leaderless') }),
  v.object({ kind: v.literal('returns'), how: v.picklist(['starts', 'resumes', 'healed']), after }),
  v.object({ kind: v.literal('learner') }),
  v.object({ kind: v.literal('other-cluster') }),
  /** It wins a term that the cluster had already reached, so it runs on other data. */
  v.object({ kind: v.literal('reused-term') }),
  /** `after` is when it stood, `took` how long it waited for its votes. */
  v.object({ kind: v.literal('wins'), term, after, votes: count, voters: count, took: duration }),
  /** Its election was not seen, only the result. */
  v.object({ kind: v.literal('leads'), term, after }),
  /** A vote for a winner whose own log is missing. */
  v.object({ kind: v.literal('voted'), peer: node, term }),
  v.object({ kind: v.literal('follows'), peer: node, term }),
  v.object({ kind: v.literal('testimony'), testimony }),
  /**
   * `outage`: the longest time without an acknowledged write; null when it was shorter than a sample. `lost`: keys without their last
   * acknowledged write at the workload's end.
   */
  v.object({
    kind: v.literal('clients'),
    outage: v.nullable(duration),
    failed: count,
    lost: v.union([count, v.picklist(['not-yet', 'unknown'])]),
  }),
]);
export type Fact = v.InferOutput<typeof fact>;

/** `at` and `node` are those of the moment that shows the fact, and `evidence` is its index in the timeline, if it has one. */
const storyPart = v.object({ at: micros, node, evidence: v.nullable(count), fact });
export type StoryPart = v.InferOutput<typeof storyPart>;

/** A change of leader, a loss of quorum or a node that was cut off, told only by what was seen. */
export const story = v.object({
  /** `leaderless`: a node has no leader, and the logs do not show that the others have none. */
  kind: v.picklist(['election', 'no-quorum', 'cut-off', 'leaderless']),
  from: micros,
  /** null while it goes on. */
  to: v.nullable(micros),
  /** The node that led before, or the one that was cut off or leaderless; null for the first election, or when that is not known. */
  about: v.nullable(node),
  /** Who leads at its end. */
  leader: v.nullable(node),
  parts: v.array(storyPart),
});
export type Story = v.InferOutput<typeof story>;
