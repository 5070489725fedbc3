import type { Fact, Story, StoryPart } from '@shared/contract/stories';
import { MAX_LANES } from '@shared/contract/timeline';
import { absenceOf, type Evidence } from './roster';

/** The most sentences of each kind in a story; `MAX_LANES` for other kinds. The list of moments has the rest. */
const MAX_PER_KIND: Readonly<Partial<Record<Fact['kind'], number>>> = {
  notices: 1,
  refuses: 3,
  learner: 3,
  'no-quorum': 1,
};

/** How often a story says that one node left or returned on one track, at most. It keeps the first time and the latest ones. */
const MAX_MOVES = 4;

/** A node's process and its links come and go independently. */
const TRACKS = ['process', 'links'] as const;
type Track = (typeof TRACKS)[number];

/** null for a fact that is not about leaving or returning. */
function trackOf(fact: Fact): Track | null {
  if (fact.kind !== 'leaves' && fact.kind !== 'returns') return null;
  return fact.how === 'cut-off' || fact.how === 'healed' ? 'links' : 'process';
}

const isPause = (fact?: Fact) => fact?.kind === 'leaves' && fact.how === 'paused';

/** Builds one story from its facts. */
export class StoryBuilder {
  readonly story: Story;
  /** When its cause was seen; null when none was. */
  #causeAt: number | null = null;
  /** Rounds that have begun, the latest one included. */
  #rounds = 0;
  #raisedTo: string | null = null;

  constructor(kind: Story['kind'], about: string | null, from: number) {
    this.story = { kind, from, to: null, about, leader: null, parts: [] };
  }

  has(kind: Fact['kind']): boolean {
    return this.story.parts.some(({ fact }) => fact.kind === kind);
  }

  /** Whether the story says that a node left and has not returned. */
  misses(node: string): boolean {
    return TRACKS.some((track) => this.#movesOf(node, track).at(-1)?.fact.kind === 'leaves');
  }

  /** The time from the cause to a moment. */
  after({ at }: Evidence): number | null {
    return this.#causeAt === null || at < this.#causeAt ? null : at - this.#causeAt;
  }

  /** Adds the fact that begins the story; times are counted from it. It may replace a later cause. */
  cause(moment: Evidence, fact: Fact): void {
    const earlier = (this.#causeAt ?? moment.at) - moment.at;
    for (const part of this.story.parts)
      if ('after' in part.fact && part.fact.after !== null)
        part.fact = { ...part.fact, after: part.fact.after + earlier };
    this.story.from = this.#causeAt = moment.at;
    if (!this.story.parts.some(({ evidence }) => evidence === moment.index)) this.tell(moment, fact);
  }

  /** Adds the first sentence, whose line Raft writes a little late. It is no cause, because it does not show when the fault was. */
  opens({ node, index }: Evidence, fact: Fact): void {
    if (!this.has(fact.kind)) this.story.parts.unshift({ at: this.story.from, node, evidence: index, fact });
  }

  /** Inserts a sentence in time order, unless the story has one like it. */
  tell({ at, node, index }: Evidence, fact: Fact): void {
    if (!this.#isNews(node, fact)) return;
    const { parts } = this.story;
    const part: StoryPart = { at, node, evidence: index, fact };
    parts.splice(parts.findLastIndex((each) => each.at <= at) + 1, 0, part);
    const track = trackOf(fact);
    const moves = track ? this.#movesOf(node, track) : [];
    if (moves.length <= MAX_MOVES) return;
    const back = moves.findIndex((each) => each.fact.kind === 'returns');
    this.retract((each) => each === moves[back] || each === moves[back + 1]);
  }

  /** Takes back sentences that have turned out to be untrue. */
  retract(isUntrue: (part: StoryPart) => boolean): void {
    this.story.parts = this.story.parts.filter((part) => !isUntrue(part));
  }

  leaves(moment: Evidence): void {
    this.retract(({ fact }) => fact.kind === 'hands-over' && fact.peer === moment.node);
    this.tell(moment, { kind: 'leaves', how: absenceOf(moment), led: null });
  }

  returns(moment: Evidence): void {
    const { kind } = moment.what;
    const how = kind === 'starts' || kind === 'resumes' ? kind : 'healed';
    this.tell(moment, { kind: 'returns', how, after: this.after(moment) });
  }

  /** A node begins a round: with pre-votes, or, where etcd has none, with a new term. */
  stands(moment: Evidence): void {
    const { what } = moment;
    // After a leadership transfer, the node campaigns because it was told to.
    if (what.kind !== 'became' || this.has('hands-over')) return;
    const ballot = what.role === 'candidate' ? 'vote' : 'pre-vote';
    this.tell(moment, { kind: 'notices', ballot, after: this.after(moment) });
    // Rivals in one term are one election, and a node that lags repeats terms that have failed.
    if (ballot === 'vote' && BigInt(what.term) <= BigInt(this.#raisedTo ?? -1)) return;
    // One round that fails shows in the refusals.
    if (this.#rounds > 1) {
      const fact = { kind: 'in-vain', rounds: this.#rounds, raisedTo: this.#raisedTo } as const;
      const told = this.story.parts.find((part) => part.fact.kind === fact.kind);
      if (told) told.fact = fact;
      else this.tell(moment, fact);
    }
    this.#rounds++;
    if (ballot === 'vote') this.#raisedTo = what.term;
  }

  end(at: number, leader: string | null): void {
    this.retract(({ fact }) => fact.kind === 'hands-over' && fact.peer !== leader);
    this.story.to = at;
    this.story.leader = leader;
  }

  /** A node can leave and return more than once. Every other fact appears once for each node, or for each peer that is out of reach. */
  #isNews(node: string, fact: Fact): boolean {
    const track = trackOf(fact);
    if (track) {
      const last = this.#movesOf(node, track).at(-1)?.fact;
      // A paused node can still be killed.
      return last?.kind !== fact.kind || (isPause(last) && !isPause(fact));
    }
    const alike = this.story.parts.filter((part) => part.fact.kind === fact.kind);
    const subjectOf = (part: Pick<StoryPart, 'node' | 'fact'>) =>
      part.fact.kind === 'cannot-connect' || part.fact.kind === 'disconnects' ? part.fact.peer : part.node;
    const isTold = alike.some((part) => subjectOf(part) === subjectOf({ node, fact }));
    return !isTold && alike.length < (MAX_PER_KIND[fact.kind] ?? MAX_LANES);
  }

  #movesOf(node: string, track: Track): readonly StoryPart[] {
    return this.story.parts.filter((part) => part.node === node && trackOf(part.fact) === track);
  }
}
