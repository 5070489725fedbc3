import { CLUSTER, type Moment } from '@shared/contract/moments';
import type { Fact, Story } from '@shared/contract/stories';
import { MOST_LANES } from '@shared/contract/timeline';
import { quorumOf } from '@shared/etcd/quorum';
import { Account } from './account';
import { absenceOf, type Evidence, isCandidacy, Roster } from './roster';

/** What happened longer before an election is not told as its cause: five default election timeouts. Microseconds. */
const RECENT = 5e6;
/** The app notes its own times in milliseconds. Microseconds. */
const APP_CLOCK_STEP = 1000;
/** Refusals that are remembered for an election whose story has not begun. */
const MOST_REFUSALS = 16;

/** One leader's time. */
interface Reign {
  readonly node: string;
  readonly term: string;
  /** The story of its election. */
  readonly account: Account;
  /** What may turn out to have ended it. */
  omen: { readonly moment: Evidence; readonly fact: Fact } | null;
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
 * Tells the stories in a cluster's moments, which it hears in order: each change of leader, each loss of quorum, each node that was
 * cut off. Every sentence rests on a moment; what nobody saw is left out. Each moment costs the same, however many came before.
 */
export class Narrator {
  /** The oldest first. */
  readonly stories: Story[] = [];
  readonly #roster = new Roster();
  readonly #cutOff = new Map<string, Account>();
  #refusals: readonly Evidence[] = [];
  #reign: Reign | null = null;
  /** The story of the time without a leader, while that lasts. */
  #vacancy: Account | null = null;
  /** The node whose requests for votes are being logged. */
  #asking: Evidence | null = null;
  /** The latest node that has accepted a leader during the vacancy, unless somebody stood since. */
  #accepted: Evidence | null = null;
  /** When the leader stepped down by itself, and who was absent then; null if the vacancy began otherwise. */
  #stepDown: { readonly at: number; readonly absences: readonly Evidence[] } | null = null;
  #heard = 0;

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
    const omen = this.#reign?.omen;
    const isTold =
      omen?.fact.kind === 'hands-over' &&
      omen.fact.peer === moment.node &&
      moment.at - omen.moment.at < RECENT;
    if (!isTold) this.#take({ ...moment, node: peer, what: { kind: 'hands-over', peer: moment.node, term } });
  }

  /** A paused node can log its next line before the app sees that it runs again. */
  #provesResumed({ node, at, line, what }: Moment): boolean {
    if (line === null || what.kind === 'starts' || what.kind === 'stops') return false;
    const { absence, standing } = this.#roster.of(node);
    return standing.isPaused && absence?.what.kind === 'pauses' && at - absence.at > APP_CLOCK_STEP;
  }

  #take(moment: Evidence): void {
    const { node, what } = moment;
    if (what.kind === 'testimony') this.#testify(moment, what);
    if (what.kind === 'fault') this.#roster.takeFault(what.fault, what.isOver);
    if (what.kind === 'other-cluster') this.#changeCluster(moment);
    if (node === CLUSTER) return;
    const seat = this.#roster.of(node);
    const { halt, cut, standing } = seat;
    const wasAsking = standing.role === 'pre-candidate';
    this.#countVoters(moment);
    this.#findUnlogged(moment);
    this.#roster.take(moment);
    const news = {
      moment,
      leaves: seat.halt === moment || seat.cut === moment,
      ends: (seat.halt ? null : halt) ?? (seat.cut ? null : cut),
      stands: isCandidacy(moment) && !(wasAsking && seat.standing.role === 'candidate'),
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
    this.#reign = null;
    this.#vacate(moment.at).tell(moment, { kind: 'other-cluster' });
  }

  /** A playground tells what it saw a few seconds after the election, when that story has ended. Each pattern tells once. */
  #testify(
    { at, node, index }: Evidence,
    { testimony, term }: Extract<Moment['what'], { kind: 'testimony' }>,
  ): void {
    if (this.#reign?.term !== term || this.#vacancy) return;
    const { parts } = this.#reign.account.story;
    if (!parts.some(({ fact }) => fact.kind === 'testimony' && fact.testimony.pattern === testimony.pattern))
      parts.push({ at, node, evidence: index, fact: { kind: 'testimony', testimony } });
  }

  /** Whether the winner of a term has not told of it itself, perhaps because its log is missing. */
  #isUntold(term: string): boolean {
    return !this.#reign || BigInt(term) > BigInt(this.#reign.term);
  }

  #withLeader(news: News): void {
    const { moment, leaves } = news;
    const { node, what, at } = moment;
    if (what.kind === 'votes' && what.refusal)
      this.#refusals = [...this.#refusals, moment].slice(-MOST_REFUSALS);
    const reign = this.#reign;
    if (!reign) return;
    const { term, account } = reign;
    if (what.kind === 'disconnects' && what.peer === reign.node && at - (reign.omen?.moment.at ?? 0) > RECENT)
      reign.omen = { moment, fact: { ...what, term } };
    if (node !== reign.node) {
      // What becomes of the leader before belongs to the story of its fall.
      if (node !== account.story.about) return;
      if (account.misses(node)) tellMoves(account, news);
      if (what.kind === 'steps-down') account.tell(moment, { ...what, after: account.after(moment) });
      if (what.kind === 'follows') account.tell(moment, what);
    } else if (leaves) this.#vacate(at).cause(moment, { kind: 'leaves', how: absenceOf(moment), led: term });
    else if (what.kind === 'hands-over') reign.omen = { moment, fact: { kind: what.kind, peer: what.peer } };
    else if (what.kind === 'steps-down') this.#loseQuorum(moment);
    else if (what.kind === 'unseen' && (what.why === 'no-answer' || what.why === 'no-leader'))
      this.#vacate(at).cause(moment, { kind: what.why, term });
    else if (what.kind === 'forced') {
      const { hasPreVote } = this.#roster.of(node);
      this.#vacate(at).cause(moment, { kind: 'toppled', peer: what.peer, term, hasPreVote });
    }
  }

  /** The leader has stepped down by itself. */
  #loseQuorum(moment: Evidence): void {
    const account = this.#vacate(moment.at);
    // An earlier absence may have cost the quorum. That shows once somebody stands, and the voters are known.
    this.#stepDown = { at: moment.at, absences: this.#roster.absences };
    const last = this.#stepDown.absences.at(-1);
    if (last && moment.at - last.at < RECENT)
      account.cause(last, { kind: 'leaves', how: absenceOf(last), led: null });
    account.tell(moment, { kind: 'steps-down', after: account.after(moment) });
  }

  #withoutLeader(account: Account, news: News): void {
    const { moment, leaves, ends, stands } = news;
    const { node, what } = moment;
    tellMoves(account, news);
    if (stands && !this.#cutOff.has(node)) account.stands(moment);
    if (what.kind === 'steps-down') account.tell(moment, { ...what, after: account.after(moment) });
    if (what.kind === 'hands-over') account.tell(moment, { kind: what.kind, peer: what.peer });
    tellRefusal(account, moment);
    // A follower can hear a resumed leader before the app sees that it runs again.
    if (what.kind === 'follows') this.#accepted = moment;
    else if (stands || leaves) this.#accepted = null;
    const leader = this.#reign && this.#roster.of(this.#reign.node);
    if (!leader || leader.absence || leader.standing.role !== 'leader') return;
    // It is back before anybody took its place.
    const accepted = this.#accepted;
    if (accepted?.what.kind === 'follows') {
      account.tell({ ...accepted, at: moment.at }, accepted.what);
      account.end(moment.at, accepted.what.peer);
      this.#vacancy = null;
    } else if (ends && !account.has('notices') && !this.#roster.isHalfPaused) {
      const { about, parts } = account.story;
      // Nodes that were away themselves could not notice, however long it took.
      if (parts.some((part) => part.node !== about && part.fact.kind === 'returns'))
        account.end(moment.at, about);
      else this.#forget(account.story);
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
    const { round, restless } = this.#roster.of(asking.node);
    // A leader that stops still votes in the first round of its heir.
    if (this.#vacancy?.has('hands-over') && round?.began === restless) return;
    const voters = round?.voters;
    if (!this.#vacancy || !voters || voters.size > MOST_LANES) return;
    this.#explainStepDown(this.#vacancy, voters);
    const together = this.#roster.shortOfQuorum(voters);
    if (together === null) return;
    this.#vacancy.story.kind = 'no-quorum';
    for (const absence of this.#roster.absences) if (voters.has(absence.node)) this.#vacancy.leaves(absence);
    this.#vacancy.tell(asking, { kind: 'no-quorum', together, voters: voters.size });
  }

  /** The cause of a step-down is the absence that was one too many. */
  #explainStepDown(account: Account, voters: ReadonlySet<string>): void {
    if (!this.#stepDown) return;
    const { at, absences } = this.#stepDown;
    this.#stepDown = null;
    const cause = absences.filter(({ node }) => voters.has(node))[voters.size - quorumOf(voters.size)];
    if (cause && at - cause.at < RECENT)
      account.cause(cause, { kind: 'leaves', how: absenceOf(cause), led: null });
  }

  /** A node that answers long after its stop has started again, in a log that is missing. */
  #findUnlogged({ at, node: asker, what }: Evidence): void {
    if (what.kind !== 'hears' || what.peer === asker) return;
    const absence = this.#roster.absences.find(({ node }) => node === what.peer);
    if (absence?.what.kind !== 'stops' || at - absence.at < RECENT) return;
    this.#roster.forget(what.peer);
    const account = this.#vacancy;
    // After rounds that failed, the quorum was really gone.
    if (!account || account.has('in-vain')) return;
    const { story } = account;
    story.kind = 'election';
    account.retract(
      (part) => part.fact.kind === 'no-quorum' || (part.node === what.peer && part.at < story.from),
    );
  }

  #elect(moment: Evidence, term: string): void {
    const { node, at } = moment;
    if (this.#reign?.node === node && this.#reign.term === term && moment.line === null) {
      // A remote leader answers again.
      if (this.#vacancy) this.#forget(this.#vacancy.story);
      this.#vacancy = null;
      return;
    }
    // Logs with only milliseconds may have a follower's line before the leader's own.
    const isKnown = this.#reign?.node === node && this.#reign.term === term;
    const account = this.#vacancy ?? (isKnown ? this.#reign?.account : null) ?? this.#inHindsight(moment);
    account.retract(({ fact }) => fact.kind === 'leads');
    if (this.#missesTerms(moment, term)) account.story.about = null;
    if (this.#beginsAnew(moment, term)) account.tell(moment, { kind: 'reused-term' });
    const round = moment.what.kind === 'became' ? this.#roster.of(node).round : null;
    if (
      round?.began.what.kind === 'became' &&
      round.began.what.term === term &&
      this.#roster.addsUp(round, term)
    ) {
      const { began, granted, voters } = round;
      const figures = { votes: granted.size, voters: voters.size, took: at - began.at };
      account.tell(moment, { kind: 'wins', term, after: account.after(began), ...figures });
    } else account.tell(moment, { kind: 'leads', term, after: account.after(moment) });
    for (const learner of this.#roster.learners)
      account.tell({ ...moment, node: learner }, { kind: 'learner' });
    account.end(at, node);
    this.#reign = { node, term, account, omen: null };
    this.#vacancy = null;
    this.#refusals = [];
  }

  /** Whether somebody else may have led meanwhile, unseen. Right after a leader's loss, a term that is missing had no winner. */
  #missesTerms({ at, line }: Evidence, term: string): boolean {
    if (line !== null || !this.#reign || BigInt(term) <= BigInt(this.#reign.term) + 1n) return false;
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

  /** The beginning of a story that shows only by its election: nobody saw the leader go. */
  #inHindsight(elected: Evidence): Account {
    const omen = this.#reign?.omen;
    const first = this.#roster.firstToStand(elected, RECENT);
    const account = this.#vacate((first ?? elected).at);
    const before = omen ? account.story.from - omen.moment.at : -1;
    if (omen && before >= 0 && before < RECENT) account.cause(omen.moment, omen.fact);
    if (first) account.stands(first);
    for (const refusal of this.#refusals) if (refusal.at >= account.story.from) tellRefusal(account, refusal);
    return account;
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
    const account = this.#cutOff.get(node);
    if (!account) return;
    if (stands) account.stands(moment);
    tellMoves(account, news);
    if (what.kind === 'follows') account.tell(moment, what);
    const { absence, restless, standing } = this.#roster.of(node);
    if (standing.role !== 'down' && (absence || restless)) return;
    account.end(at, this.#reign?.node ?? null);
    this.#cutOff.delete(node);
  }

  #vacate(from: number): Account {
    this.#accepted = null;
    this.#stepDown = null;
    this.#vacancy = this.#begin('election', this.#reign?.node ?? null, from);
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

  #begin(kind: Story['kind'], about: string | null, from: number): Account {
    const account = new Account(kind, about, from);
    this.stories.push(account.story);
    return account;
  }

  #forget(story: Story): void {
    this.stories.splice(this.stories.lastIndexOf(story), 1);
  }
}

function tellMoves(account: Account, { moment, leaves, ends }: News): void {
  if (leaves) account.leaves(moment);
  if (!ends) return;
  // It may have left before the story began.
  account.leaves(ends);
  account.returns(moment);
}

function tellRefusal(account: Account, moment: Evidence): void {
  const { what } = moment;
  if (what.kind === 'votes' && what.refusal)
    account.tell(moment, { kind: 'refuses', peer: what.peer, refusal: what.refusal });
}
