import type { Moment } from '@shared/contract/moments';
import type { Fact, Story } from '@shared/contract/stories';
import { quorumOf } from '@shared/etcd/quorum';
import type { FirstLeader } from './first-leader';
import { LeaderlessSpell } from './leaderless-spell';
import { Narrator, RECENT } from './narrator';
import { type Evidence, isCandidacy } from './roster';
import { StoryBuilder } from './story-builder';

/** Facts that show when and how a leader was lost. */
const FALLS: readonly Fact['kind'][] = ['leaves', 'hands-over', 'steps-down', 'toppled'];

/**
 * The narrator for logs from elsewhere. Those have no word of kills or broken links, and often lack the logs of some
 * members. So it adds to the stories of `Narrator` what single nodes saw: whom they lost, whom they voted for, and how
 * they looked for a leader in vain.
 */
export class LogNarrator {
  readonly #narrator: Narrator;
  readonly #spells = new Map<string, LeaderlessSpell>();
  /** The latest vote, refusal and broken connection between two nodes: see `#remember`. */
  readonly #latest = new Map<string, Evidence>();
  /** The latest story that only spells tell. */
  #ofSpells: StoryBuilder | null = null;
  #heard = 0;

  constructor(first: FirstLeader | null) {
    this.#narrator = new Narrator(first);
  }

  get stories(): Story[] {
    return this.#narrator.stories;
  }

  hear(told: Moment): void {
    this.#narrator.hear(told);
    const moment = { ...told, index: this.#heard++ };
    const { node, what } = moment;
    this.#remember(moment);
    if (what.kind === 'forced') this.#tellRefusal(node, what.peer);
    if (what.kind === 'follows') this.#tellVote(moment, what);
    if (what.kind === 'follows' && what.former) this.#tellLoss(moment, moment);
    if (!this.#spells.has(node) && (what.kind === 'lost' || isCandidacy(moment)))
      this.#spells.set(node, new LeaderlessSpell(moment));
    const spell = this.#spells.get(node);
    spell?.take(moment);
    const leader = leaderBy(moment);
    if (leader === node) this.#endWaitsFor(moment);
    if (!spell || (leader === null && !['starts', 'stops', 'unseen'].includes(what.kind))) return;
    this.#spells.delete(node);
    this.#tellSpell(spell, moment, leader);
    if (leader !== null && spell.lost) this.#tellLoss(spell.lost, moment);
  }

  #remember(moment: Evidence): void {
    const { node, what } = moment;
    if (what.kind === 'votes') this.#latest.set(keyOf(what.refusal ?? what.ballot, node, what.peer), moment);
    if (what.kind === 'disconnects' && !this.#spells.has(node))
      this.#latest.set(keyOf(what.kind, node, what.peer), moment);
  }

  /** A node that was down has won an election. That ends the outage for those that found it down, whenever they learn of it. */
  #endWaitsFor(elected: Evidence): void {
    for (const [node, spell] of this.#spells) {
      const what = spell.unreachable.get(elected.node)?.what;
      if (what?.kind !== 'cannot-connect' || !what.isRefused) continue;
      this.#spells.delete(node);
      this.#tellSpell(spell, elected, elected.node);
    }
  }

  /** A leader refuses the node that deposes it a moment later. */
  #tellRefusal(node: string, peer: string): void {
    const builder = this.#narrator.latest;
    const refusal = this.#latest.get(keyOf('leads', node, peer));
    if (refusal && builder?.has('toppled') && builder.story.from - refusal.at < RECENT)
      builder.tell(refusal, { kind: 'refuses', peer, refusal: 'leads' });
  }

  /** Where the winner's log is missing, its voters tell of the election. */
  #tellVote(moment: Evidence, { peer, term }: Extract<Moment['what'], { kind: 'follows' }>): void {
    const builder = this.#narrator.latest;
    const vote = this.#latest.get(keyOf('vote', moment.node, peer));
    if (!builder || vote?.what.kind !== 'votes' || vote.what.term !== term) return;
    const isUntold = builder.story.parts.some(
      ({ fact, evidence }) =>
        (fact.kind === 'leads' && evidence === moment.index) || (fact.kind === 'voted' && fact.term === term),
    );
    if (!isUntold || moment.at - vote.at > RECENT) return;
    builder.retract(({ fact }) => fact.kind === 'leads');
    builder.story.from = Math.min(builder.story.from, vote.at);
    builder.tell(vote, { kind: 'voted', peer, term });
    builder.tell(moment, { kind: 'follows', peer, term });
  }

  /** Names the old leader in the story of an election that has no other word of it. `lost` is a node's line about that. */
  #tellLoss(lost: Evidence, end: Evidence): void {
    const builder = this.#narrator.latest;
    const { what } = lost;
    const peer = what.kind === 'follows' ? what.former : what.kind === 'lost' && what.peer;
    if (builder?.story.to !== end.at || peer !== builder.story.about) return;
    if (!hasFall(builder) && !builder.has('disconnects')) builder.opens(lost, { kind: 'lost', peer });
  }

  /** etcd may take half a minute to log that it cannot connect. Until then, only the broken connection shows it. */
  #tellBroken(builder: StoryBuilder, { first, voters, unreachable }: LeaderlessSpell): void {
    for (const peer of voters) {
      const broken = this.#latest.get(keyOf('disconnects', first.node, peer));
      if (broken && !unreachable.has(peer) && first.at - broken.at < RECENT)
        builder.tell(broken, { kind: 'disconnects', peer, term: null });
    }
  }

  /** `leader` is the one that the node has at the spell's end. */
  #tellSpell(spell: LeaderlessSpell, end: Evidence, leader: string | null): void {
    const { attempts, unanswered } = spell;
    const shared = [this.#narrator.latest, this.#ofSpells].find((each) => each && isPartOf(each, spell, end));
    const endsLeaderless = end.what.kind === 'unseen';
    // One attempt is an ordinary election, unless the log ends with it.
    const hasFailed =
      attempts.length > (leader === null ? 1 : 2) || (endsLeaderless && unanswered.length > 0);
    if (!hasFailed && !(endsLeaderless && shared?.story.to === null)) return;
    const builder = shared ?? this.#begin(spell);
    if (hasFailed) {
      this.#tellStart(builder, spell);
      this.#tellBroken(builder, spell);
      tellAttempts(builder, spell, leader !== null);
    }
    if (endsLeaderless) builder.tell(end, { kind: 'ends-leaderless' });
    if (builder !== this.#ofSpells || leader === null) return;
    if (end.what.kind === 'follows') builder.tell(end, end.what);
    builder.end(end.at, leader);
  }

  #begin({ first }: LeaderlessSpell): StoryBuilder {
    const builder = (this.#ofSpells = new StoryBuilder('leaderless', first.node, first.at));
    this.stories.splice(this.stories.findLastIndex(({ from }) => from <= first.at) + 1, 0, builder.story);
    return builder;
  }

  /** Lets a story begin with the spell, unless it has an earlier start. */
  #tellStart(builder: StoryBuilder, { first, lost, attempts: [attempt] }: LeaderlessSpell): void {
    if (!attempt) return;
    const { began, ballot, termBefore } = attempt;
    if (first.at <= builder.story.from && !hasFall(builder)) {
      builder.retract(({ fact }) => ['notices', 'disconnects', 'lost'].includes(fact.kind));
      builder.story.from = first.at;
      if (lost?.what.kind === 'lost' && lost.what.peer !== lost.node) {
        const { peer } = lost.what;
        const broken = this.#latest.get(keyOf('disconnects', lost.node, peer));
        if (broken && first.at - broken.at < RECENT)
          builder.cause(broken, { kind: 'disconnects', peer, term: termBefore });
        else builder.opens(lost, { kind: 'lost', peer });
      }
    }
    builder.tell(began, { kind: 'notices', ballot, after: builder.after(began) });
  }
}

function tellAttempts(builder: StoryBuilder, spell: LeaderlessSpell, hasLeader: boolean): void {
  const { attempts, unanswered, unreachable, voters } = spell;
  const [first, last] = [unanswered[0], unanswered.at(-1)];
  if (first && last && (unanswered.length > 1 || attempts.length === 1)) {
    builder.retract(({ fact }) => fact.kind === 'in-vain');
    const took = last.began.at - first.began.at;
    builder.tell(last.began, { kind: 'unanswered', ballot: first.ballot, rounds: unanswered.length, took });
  } else if (attempts[1] && !builder.has('in-vain')) {
    const rounds = attempts.length - Number(hasLeader);
    builder.tell(attempts[1].began, { kind: 'in-vain', rounds, raisedTo: null });
  }
  // A timeout may be this node's own broken link. A refused connection shows that the peer does not run.
  let together = voters.size;
  for (const moment of unreachable.values()) {
    if (moment.what.kind !== 'cannot-connect') continue;
    builder.tell(moment, moment.what);
    if (moment.what.isRefused) together--;
  }
  const latest = [...unreachable.values()].at(-1);
  if (!latest || together >= quorumOf(voters.size)) return;
  builder.story.kind = 'no-quorum';
  builder.tell(latest, { kind: 'no-quorum', together, voters: voters.size });
}

/** Whether a spell belongs to a story. It does not if the others had a leader for long after it began. */
function isPartOf(builder: StoryBuilder, { first }: LeaderlessSpell, end: Evidence): boolean {
  const { from, to } = builder.story;
  if (to !== null && to < first.at) return false;
  return from - first.at < RECENT || (!hasFall(builder) && end.at - (to ?? end.at) < RECENT);
}

function hasFall(builder: StoryBuilder): boolean {
  return FALLS.some((kind) => builder.has(kind));
}

/** The leader that a node has from this moment on; null if the moment names none. */
function leaderBy({ node, what }: Moment): string | null {
  if (what.kind === 'follows') return what.peer;
  return what.kind === 'became' && what.role === 'leader' ? node : null;
}

function keyOf(...parts: readonly string[]): string {
  return JSON.stringify(parts);
}
