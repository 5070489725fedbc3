import { CLUSTER, type Moment } from '@shared/contract/moments';
import type { Fact, Story } from '@shared/contract/stories';
import { MAX_LANES } from '@shared/contract/timeline';
import { quorumOf } from '@shared/etcd/quorum';
import type { FirstLeader } from './first-leader';
import { StoryBuilder } from './story-builder';
import { absenceOf, type Evidence, isCandidacy, Roster } from './roster';

/** An event counts as an election's cause only within this time before it: five default election timeouts. Microseconds. */
export const RECENT = 5e6;
/** The app notes its own times in milliseconds. Microseconds. */
const APP_CLOCK_STEP = 1000;
/** Refusals that are remembered for an election whose story has not begun. */
const MAX_REFUSALS = 16;

/** The period in which one node leads. */
interface Leadership {
  readonly node: string;
  readonly term: string;
  /** The story of its election. */
  readonly builder: StoryBuilder;
  /** An event that may turn out to be why this leadership ended. */
  suspectedCause: { readonly moment: Evidence; readonly fact: Fact } | null;
}

/** A moment, and what it changed for its node. */
interface News {
  readonly moment: Evidence;
  /** Whether it halts the node, or cuts it off. The node may already be away for another reason. */
  readonly leaves: boolean;
  /** The halt or the cut that it ends; null for none. */
  readonly ends: Evidence | null;
  /** Whether it begins a round. A candidacy after a pre-vote continues one. */
  readonly stands: boolean;
}

/**
 * Builds stories from a cluster's moments, which must arrive in order: one for each change of leader, loss of quorum,
 * and node that was cut off. Every sentence is based on a moment; nothing is guessed. Each moment costs the same,
 * however many came before.
 */
export class Narrator {
  /** The oldest first. */
  readonly stories: Story[] = [];
  readonly #roster = new Roster();
  readonly #cutOff = new Map<string, StoryBuilder>();
  #refusals: readonly Evidence[] = [];
  #leadership: Leadership | null = null;
  /** The story of the time without a leader, while that lasts. */
  #vacancy: StoryBuilder | null = null;
  /** The node whose requests for votes are being logged. */
  #asking: Evidence | null = null;
  /** The latest node that has accepted a leader during the vacancy, unless somebody stood since. */
  #accepted: Evidence | null = null;
  /** When the leader stepped down by itself, and who was absent then; null if the vacancy began otherwise. */
  #stepDown: { readonly at: number; readonly absences: readonly Evidence[] } | null = null;
  #heard = 0;

  /** `first` led before the first moment, so its election has no story. */
  constructor(first: FirstLeader | null = null) {
    if (!first) return;
    const builder = new StoryBuilder('election', null, 0);
    builder.end(0, first.node);
    this.#leadership = { ...first, builder, suspectedCause: null };
  }

  /** The story of the time without a leader, or else that of the leader's election. */
  get latest(): StoryBuilder | null {
    return this.#vacancy ?? this.#leadership?.builder ?? null;
  }

  hear(told: Moment): void {
    const moment = { ...told, index: this.#heard++ };
    if (this.#provesResumed(moment)) this.#take({ ...moment, what: { kind: 'resumes' } });
    const { node, what } = moment;
    if (what.kind === 'removed') this.#roster.forget(node);
    // The leader logs the same handover, but its log is deleted when it is removed.
    else if (what.kind === 'takes-over') this.#tellHandover(moment, what);
    else this.#take(moment);
  }

  #tellHandover(moment: Evidence, { peer, term }: Extract<Moment['what'], { kind: 'takes-over' }>): void {
    const suspectedCause = this.#leadership?.suspectedCause;
    const isTold =
      suspectedCause?.fact.kind === 'hands-over' &&
      suspectedCause.fact.peer === moment.node &&
      moment.at - suspectedCause.moment.at < RECENT;
    if (!isTold) this.#take({ ...moment, node: peer, what: { kind: 'hands-over', peer: moment.node, term } });
  }

  /** A paused node can log its next line before the app sees that it runs again. */
  #provesResumed({ node, at, line, what }: Moment): boolean {
    if (line === null || what.kind === 'starts' || what.kind === 'stops') return false;
    const { absence, raftState } = this.#roster.of(node);
    return raftState.isPaused && absence?.what.kind === 'pauses' && at - absence.at > APP_CLOCK_STEP;
  }

  #take(moment: Evidence): void {
    const { node, what } = moment;
    if (what.kind === 'testimony') this.#testify(moment, what);
    if (what.kind === 'fault') this.#roster.takeFault(what.fault, what.isOver);
    if (what.kind === 'other-cluster') this.#changeCluster(moment);
    if (node === CLUSTER) return;
    const seat = this.#roster.of(node);
    const { halt, cut, raftState } = seat;
    const wasAsking = raftState.role === 'pre-candidate';
    this.#countVoters(moment);
    this.#findUnlogged(moment);
    this.#roster.take(moment);
    const news = {
      moment,
      leaves: seat.halt === moment || seat.cut === moment,
      ends: (seat.halt ? null : halt) ?? (seat.cut ? null : cut),
      stands: isCandidacy(moment) && !(wasAsking && seat.raftState.role === 'candidate'),
    };
    if (what.kind === 'became' && what.role === 'leader') this.#elect(moment, what.term);
    else if (what.kind === 'follows' && (this.#isUntold(what.term) || seat.lostTerms))
      this.#elect({ ...moment, node: what.peer }, what.term);
    else if (this.#vacancy) this.#withoutLeader(this.#vacancy, news);
    else this.#withLeader(news);
    this.#roster.settle(moment);
    this.#apart(news);
  }

  #changeCluster(moment: Evidence): void {
    this.#vacancy?.end(moment.at, null);
    this.#leadership = null;
    this.#vacate(moment.at).tell(moment, { kind: 'other-cluster' });
  }

  /** A playground tells what it saw a few seconds after the election, when that story has ended. Each pattern tells once. */
  #testify(
    { at, node, index }: Evidence,
    { testimony, term }: Extract<Moment['what'], { kind: 'testimony' }>,
  ): void {
    if (this.#leadership?.term !== term || this.#vacancy) return;
    const { parts } = this.#leadership.builder.story;
    if (!parts.some(({ fact }) => fact.kind === 'testimony' && fact.testimony.pattern === testimony.pattern))
      parts.push({ at, node, evidence: index, fact: { kind: 'testimony', testimony } });
  }

  /** Whether the winner of a term has not told of it itself, perhaps because its log is missing. */
  #isUntold(term: string): boolean {
    return !this.#leadership || BigInt(term) > BigInt(this.#leadership.term);
  }

  #withLeader(news: News): void {
    const { moment, leaves } = news;
    const { node, what, at } = moment;
    if (what.kind === 'votes' && what.refusal)
      this.#refusals = [...this.#refusals, moment].slice(-MAX_REFUSALS);
    const leadership = this.#leadership;
    if (!leadership) return;
    const { term, builder } = leadership;
    if (
      what.kind === 'disconnects' &&
      what.peer === leadership.node &&
      at - (leadership.suspectedCause?.moment.at ?? 0) > RECENT
    )
      leadership.suspectedCause = { moment, fact: { ...what, term } };
    if (node !== leadership.node) {
      // Later events of the old leader belong to the story of how it lost the leadership.
      if (node !== builder.story.about) return;
      if (builder.misses(node)) tellMoves(builder, news);
      if (what.kind === 'steps-down') builder.tell(moment, { ...what, after: builder.after(moment) });
      if (what.kind === 'follows') builder.tell(moment, what);
    } else if (leaves) this.#vacate(at).cause(moment, { kind: 'leaves', how: absenceOf(moment), led: term });
    else if (what.kind === 'hands-over')
      leadership.suspectedCause = { moment, fact: { kind: what.kind, peer: what.peer } };
    else if (what.kind === 'steps-down') this.#loseQuorum(moment);
    else if (what.kind === 'unseen' && (what.why === 'no-answer' || what.why === 'no-leader'))
      this.#vacate(at).cause(moment, { kind: what.why, term });
    else if (what.kind === 'forced') {
      const { hasPreVote } = this.#roster.of(node);
      this.#vacate(at).cause(moment, { ...what, kind: 'toppled', term, hasPreVote });
    }
  }

  /** The leader has stepped down by itself. */
  #loseQuorum(moment: Evidence): void {
    const builder = this.#vacate(moment.at);
    // An earlier absence may have cost the quorum. That shows once somebody stands, and the voters are known.
    this.#stepDown = { at: moment.at, absences: this.#roster.absences };
    const last = this.#stepDown.absences.at(-1);
    if (last && moment.at - last.at < RECENT)
      builder.cause(last, { kind: 'leaves', how: absenceOf(last), led: null });
    builder.tell(moment, { kind: 'steps-down', after: builder.after(moment) });
  }

  #withoutLeader(builder: StoryBuilder, news: News): void {
    const { moment, leaves, ends, stands } = news;
    const { node, what } = moment;
    tellMoves(builder, news);
    if (stands && !this.#cutOff.has(node)) builder.stands(moment);
    if (what.kind === 'steps-down') builder.tell(moment, { ...what, after: builder.after(moment) });
    if (what.kind === 'hands-over') builder.tell(moment, { kind: what.kind, peer: what.peer });
    tellRefusal(builder, moment);
    // A follower can hear a resumed leader before the app sees that it runs again.
    if (what.kind === 'follows') this.#accepted = moment;
    else if (stands || leaves) this.#accepted = null;
    const leader = this.#leadership && this.#roster.of(this.#leadership.node);
    if (!leader || leader.absence || leader.raftState.role !== 'leader') return;
    // It is back before anybody took its place.
    const accepted = this.#accepted;
    if (accepted?.what.kind === 'follows') {
      builder.tell({ ...accepted, at: moment.at }, accepted.what);
      builder.end(moment.at, accepted.what.peer);
      this.#vacancy = null;
    } else if (ends && !builder.has('notices') && !this.#roster.isHalfPaused) {
      const { about, parts } = builder.story;
      // Nodes that were away themselves could not notice, however long it took.
      if (parts.some((part) => part.node !== about && part.fact.kind === 'returns'))
        builder.end(moment.at, about);
      else this.#forget(builder.story);
      this.#vacancy = null;
    }
  }

  /** Once a candidate has asked everybody, the voters are known, and so is whether enough of them are there. */
  #countVoters(moment: Evidence): void {
    const asking = this.#asking;
    const { node, what } = moment;
    // A count tries each fault on each pair of voters, so a request that is repeated does not start another.
    if (what.kind === 'asks' && !this.#roster.of(node).round?.voters.has(what.peer)) this.#asking = moment;
    if (what.kind === 'asks' || asking?.node !== node) return;
    this.#asking = null;
    const { round, firstCandidacy } = this.#roster.of(asking.node);
    // A leader that stops still votes in its successor's first round.
    if (this.#vacancy?.has('hands-over') && round?.began === firstCandidacy) return;
    const voters = round?.voters;
    if (!this.#vacancy || !voters || voters.size > MAX_LANES) return;
    this.#explainStepDown(this.#vacancy, voters);
    const together = this.#roster.shortOfQuorum(voters);
    if (together === null) return;
    this.#vacancy.story.kind = 'no-quorum';
    for (const absence of this.#roster.absences) if (voters.has(absence.node)) this.#vacancy.leaves(absence);
    this.#vacancy.tell(asking, { kind: 'no-quorum', together, voters: voters.size });
  }

  /** The cause of a step-down is the absence that broke the quorum. */
  #explainStepDown(builder: StoryBuilder, voters: ReadonlySet<string>): void {
    if (!this.#stepDown) return;
    const { at, absences } = this.#stepDown;
    this.#stepDown = null;
    const cause = absences.filter(({ node }) => voters.has(node))[voters.size - quorumOf(voters.size)];
    if (cause && at - cause.at < RECENT)
      builder.cause(cause, { kind: 'leaves', how: absenceOf(cause), led: null });
  }

  /** A node that answers long after its stop has started again, in a log that is missing. */
  #findUnlogged({ at, node: asker, what }: Evidence): void {
    if (what.kind !== 'hears' || what.peer === asker) return;
    const absence = this.#roster.absences.find(({ node }) => node === what.peer);
    if (absence?.what.kind !== 'stops' || at - absence.at < RECENT) return;
    this.#roster.forget(what.peer);
    const builder = this.#vacancy;
    // After rounds that failed, the quorum was really gone.
    if (!builder || builder.has('in-vain')) return;
    const { story } = builder;
    story.kind = 'election';
    builder.retract(
      (part) => part.fact.kind === 'no-quorum' || (part.node === what.peer && part.at < story.from),
    );
  }

  #elect(moment: Evidence, term: string): void {
    const { node, at } = moment;
    if (this.#leadership?.node === node && this.#leadership.term === term && moment.line === null) {
      // A remote leader answers again.
      if (this.#vacancy) this.#forget(this.#vacancy.story);
      this.#vacancy = null;
      return;
    }
    // Logs with only milliseconds may have a follower's line before the leader's own.
    const isKnown = this.#leadership?.node === node && this.#leadership.term === term;
    const builder =
      this.#vacancy ?? (isKnown ? this.#leadership?.builder : null) ?? this.#storyFromElection(moment);
    builder.retract(({ fact }) => fact.kind === 'leads');
    if (this.#missesTerms(moment, term)) builder.story.about = null;
    if (this.#beginsAnew(moment, term)) builder.tell(moment, { kind: 'reused-term' });
    const round = moment.what.kind === 'became' ? this.#roster.of(node).round : null;
    if (
      round?.began.what.kind === 'became' &&
      round.began.what.term === term &&
      this.#roster.addsUp(round, term)
    ) {
      const { began, granted, voters } = round;
      const figures = { votes: granted.size, voters: voters.size, took: at - began.at };
      builder.tell(moment, { kind: 'wins', term, after: builder.after(began), ...figures });
    } else builder.tell(moment, { kind: 'leads', term, after: builder.after(moment) });
    for (const learner of this.#roster.learners)
      builder.tell({ ...moment, node: learner }, { kind: 'learner' });
    builder.end(at, node);
    this.#leadership = { node, term, builder, suspectedCause: null };
    this.#vacancy = null;
    this.#refusals = [];
  }

  /** Whether somebody else may have led meanwhile, unseen. Right after a leader's loss, a term that is missing had no winner. */
  #missesTerms({ at, line }: Evidence, term: string): boolean {
    if (line !== null || !this.#leadership || BigInt(term) <= BigInt(this.#leadership.term) + 1n)
      return false;
    return !this.#vacancy?.story.parts.some((part) => at - part.at < RECENT);
  }

  /** Within one cluster, each election raises the term. A node that has started again and wins a term that was used has other data. */
  #beginsAnew({ node, what }: Evidence, term: string): boolean {
    // Nobody sees a remote node start, but its own term never falls. A follower names an old term only after such a fall.
    if ((what.kind === 'follows' || this.#roster.of(node).lostTerms) && !this.#isUntold(term)) return true;
    const hasStarted = this.#vacancy?.story.parts.some(
      (part) => part.node === node && part.fact.kind === 'returns' && part.fact.how === 'starts',
    );
    return what.kind === 'became' && hasStarted === true && !this.#isUntold(term);
  }

  /** Begins a story at its election, when nothing recorded the loss of the old leader. */
  #storyFromElection(elected: Evidence): StoryBuilder {
    const suspectedCause = this.#leadership?.suspectedCause;
    const first = this.#roster.firstToStand(elected, RECENT);
    const builder = this.#vacate((first ?? elected).at);
    const before = suspectedCause ? builder.story.from - suspectedCause.moment.at : -1;
    if (suspectedCause && before >= 0 && before < RECENT)
      builder.cause(suspectedCause.moment, suspectedCause.fact);
    if (first) builder.stands(first);
    for (const refusal of this.#refusals) if (refusal.at >= builder.story.from) tellRefusal(builder, refusal);
    return builder;
  }

  /** The story of a follower that is cut off while the others go on. */
  #apart(news: News): void {
    const { moment, leaves, ends, stands } = news;
    const { node, what, at } = moment;
    const { halt, cut } = this.#roster.of(node);
    if (cut && !halt && (leaves || ends) && !this.#vacancy && !this.#cutOff.has(node)) {
      const begun = this.#begin('cut-off', node, at);
      // A node that starts or resumes was cut off before its story begins.
      if (ends) begun.leaves(cut);
      else begun.cause(cut, { kind: 'leaves', how: 'cut-off', led: null });
      this.#cutOff.set(node, begun);
    }
    const builder = this.#cutOff.get(node);
    if (!builder) return;
    if (stands) builder.stands(moment);
    tellMoves(builder, news);
    if (what.kind === 'follows') builder.tell(moment, what);
    const { absence, firstCandidacy, raftState } = this.#roster.of(node);
    if (raftState.role !== 'down' && (absence || firstCandidacy)) return;
    builder.end(at, this.#leadership?.node ?? null);
    this.#cutOff.delete(node);
  }

  #vacate(from: number): StoryBuilder {
    this.#accepted = null;
    this.#stepDown = null;
    this.#vacancy = this.#begin('election', this.#leadership?.node ?? null, from);
    // Who was cut off together with the leader is part of its story.
    for (const [node, { story }] of this.#cutOff) {
      const { absence } = this.#roster.of(node);
      if (story.from !== from || !absence) continue;
      this.#vacancy.leaves(absence);
      this.#cutOff.delete(node);
      this.#forget(story);
    }
    return this.#vacancy;
  }

  #begin(kind: Story['kind'], about: string | null, from: number): StoryBuilder {
    const builder = new StoryBuilder(kind, about, from);
    this.stories.push(builder.story);
    return builder;
  }

  #forget(story: Story): void {
    this.stories.splice(this.stories.lastIndexOf(story), 1);
  }
}

function tellMoves(builder: StoryBuilder, { moment, leaves, ends }: News): void {
  if (leaves) builder.leaves(moment);
  if (!ends) return;
  // It may have left before the story began.
  builder.leaves(ends);
  builder.returns(moment);
}

function tellRefusal(builder: StoryBuilder, moment: Evidence): void {
  const { what } = moment;
  if (what.kind === 'votes' && what.refusal)
    builder.tell(moment, { kind: 'refuses', peer: what.peer, refusal: what.refusal });
}
