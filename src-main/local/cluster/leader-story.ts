import type { LeaderChange } from '@shared/contract/local';
import type { LogRow } from '@shared/contract/logs';
import type { MembersState } from '@shared/contract/members';
import { raftEvent } from '../../raft/raft-event';

/** How a node was lost that may have been the leader; the time is ISO 8601. */
export type Loss = NonNullable<LeaderChange['lost']>;

/** Losses that may be over before anybody else leads. */
export type Passing = Extract<Loss['how'], 'paused' | 'cut-off'>;

/** When something was logged. */
interface Logged {
  /** The earliest time at which a node logged it. */
  readonly at: string;
  /** When that line was read, by the monotonic clock. */
  readonly tick: number;
}

interface Election extends Logged {
  readonly leader: string;
  readonly term: string;
  /** Whether a node logged it as it happened. One that starts later logs the same line when it learns who leads. */
  readonly isWitnessed: boolean;
}

/** A leader's own log says that it no longer leads. */
interface StepDown extends Logged {
  readonly leader: string;
}

interface TimedLoss extends Loss {
  readonly tick: number;
  /** When it was over, by the monotonic clock; Infinity while it lasts. */
  readonly until: number;
}

/** The time of day, which can be set, and a time that only goes on; both in milliseconds. */
interface Clocks {
  readonly wall: () => number;
  readonly steady: () => number;
}

const systemClocks: Clocks = { wall: () => Date.now(), steady: () => performance.now() };

/** A line is read, and a loss noticed, within this time. When two times differ by more, a clock was set. Milliseconds. */
const LAG_MS = 1000;

/** How many elections and losses are kept: more than one story needs, because lines may arrive out of order. */
const KEPT = 16;

/** Derives the latest change of leader from the nodes' logs. Lines of different nodes may arrive in any order. */
export class LeaderStory {
  readonly #clocks: Clocks;
  #since = 0;
  /** How far the time of day was ahead of the steady clock when the cluster started. */
  #ahead = 0;
  #elections: readonly Election[] = [];
  #losses: readonly TimedLoss[] = [];
  #stepDowns: readonly StepDown[] = [];
  /** The terms in which the members' status named a leader. */
  #ledTerms: readonly string[] = [];
  /** The member whose higher term a leader met, by the leader's term. */
  readonly #forced = new Map<string, { readonly by: string; readonly at: string }>();
  readonly #names = new Map<string, string>();
  /** By node. A node is missing here when its log, as far as it was read, does not say. */
  readonly #knowsLeader = new Map<string, boolean>();
  /** The nodes whose present process has known a leader. */
  readonly #settled = new Set<string>();

  constructor(clocks = systemClocks) {
    this.#clocks = clocks;
  }

  /** The cluster starts at `since` (ISO 8601); anything logged before is ignored. */
  begin(since: string): void {
    this.#since = Date.parse(since);
    this.#ahead = this.#clocks.wall() - this.#clocks.steady();
    this.#elections = [];
    this.#losses = [];
    this.#stepDowns = [];
    this.#ledTerms = [];
    this.#forced.clear();
    this.#knowsLeader.clear();
    this.#settled.clear();
  }

  /** A node has a new process, which has not said yet that it takes part. */
  nodeStarts(node: string): void {
    this.#knowsLeader.delete(node);
    this.#settled.delete(node);
  }

  /** A node was lost; how and when is known. */
  lose(loss: Loss): void {
    const { wall, steady } = this.#clocks;
    const age = Math.min(Math.max(wall() - Date.parse(loss.at), 0), LAG_MS);
    this.#losses = [...this.#losses, { ...loss, tick: steady() - age, until: Infinity }].slice(-KEPT);
  }

  /** A node is no longer paused, or cut off. */
  regain(node: string, how: Passing): void {
    const until = this.#clocks.steady();
    const isOver = (loss: TimedLoss) => loss.node === node && loss.how === how && loss.until === Infinity;
    this.#losses = this.#losses.map((loss) => (isOver(loss) ? { ...loss, until } : loss));
  }

  /** The members say that somebody leads in this term. Their logs may lack that election, as on a full disk. */
  sawLeader(term: string): void {
    if (!this.#ledTerms.includes(term)) this.#ledTerms = [...this.#ledTerms, term].slice(-KEPT);
  }

  /** Whether that node's log says that it knows no leader. */
  lacksLeader(node: string): boolean {
    return this.#knowsLeader.get(node) === false;
  }

  /** Takes a line of a node's log. Returns whether it reports an election or a lost leader. */
  take({ node, message, at }: LogRow): boolean {
    const event = raftEvent(message);
    if (!event || at === null || Date.parse(at) < this.#earliest()) return false;
    this.#names.set(event.own, node);
    if (event.kind === 'follows')
      return this.#follow(node, {
        leader: event.peer,
        term: event.term,
        at,
        isWitnessed: this.#settled.has(node),
      });
    if (event.kind === 'became' && event.role === 'leader')
      return this.#follow(node, { leader: event.own, term: event.term, at, isWitnessed: true });
    if (event.kind === 'lost' && event.peer === event.own) {
      const stepDown = { leader: event.own, at, tick: this.#clocks.steady() };
      this.#stepDowns = [...this.#stepDowns, stepDown].slice(-KEPT);
    }
    if (event.kind === 'lost') this.#knowsLeader.set(node, false);
    else if (event.kind === 'forced') this.#forced.set(event.term, { by: event.peer, at });
    // Its first words: it takes part in Raft, and knows no leader before it says so.
    else if (event.kind === 'became' && !this.#knowsLeader.has(node)) this.#knowsLeader.set(node, false);
    return event.kind === 'lost' || event.kind === 'forced';
  }

  /** A node knows who leads. */
  #follow(node: string, election: Omit<Election, 'tick'>): true {
    this.#knowsLeader.set(node, true);
    this.#settled.add(node);
    this.#elect({ ...election, tick: this.#clocks.steady() });
    return true;
  }

  /** The earliest time that a line of this run can have: when the clock is set back, lines go back with it. */
  #earliest(): number {
    const { wall, steady } = this.#clocks;
    const moved = wall() - steady() - this.#ahead;
    return this.#since + (moved < -LAG_MS ? moved : 0);
  }

  /** Who leads by the logs; null while the leader's own log says that it knows none. */
  leader(): MembersState['leader'] {
    const [latest] = this.#elections;
    const name = latest ? this.#names.get(latest.leader) : undefined;
    if (!latest || name === undefined || this.lacksLeader(name)) return null;
    return { memberId: latest.leader, name, term: latest.term };
  }

  /** Null before the first election, and while the leader's name or the time of its election is unknown. */
  change(): LeaderChange | null {
    const [latest, before] = this.#elections;
    const leader = latest ? this.#names.get(latest.leader) : undefined;
    if (!latest?.isWitnessed || leader === undefined) return null;
    const change = {
      leader,
      term: latest.term,
      electedAt: milliseconds(latest.at),
      lost: null,
      forcedBy: null,
      afterMs: null,
    };
    return { ...change, ...(before && this.#lossOf(before, latest)) };
  }

  #elect(election: Election): void {
    const same = this.#elections.find(({ term }) => term === election.term);
    const first = same && same.at <= election.at ? same : election;
    const isWitnessed = election.isWitnessed || same?.isWitnessed === true;
    this.#elections = [...this.#elections.filter((each) => each !== same), { ...first, isWitnessed }]
      .sort((a, b) => compareTerms(b.term, a.term))
      .slice(0, KEPT);
  }

  #lossOf(before: Election, latest: Election): Omit<LeaderChange, 'leader' | 'term' | 'electedAt'> | null {
    const node = this.#names.get(before.leader);
    const isUnlogged = (term: string) =>
      compareTerms(before.term, term) < 0 && compareTerms(term, latest.term) < 0;
    if (node === undefined || this.#ledTerms.some(isUnlogged)) return null;
    const stepDown = this.#stepDowns.find(
      (each) => each.leader === before.leader && isBetween(each, before, latest),
    );
    // What befalls a node after it has stepped down is not how the leader was lost.
    const end = stepDown ?? latest;
    const losses = this.#losses.filter((loss) => loss.node === node && isBetween(loss, before, end));
    // The first that lasts: a leader that is paused and then killed was lost by the pause. One that is over can have begun
    // an election only just before.
    const known =
      losses.find(({ until }) => until > latest.tick) ??
      losses.findLast(({ until }) => until > latest.tick - LAG_MS);
    if (!known) {
      // A leader that was away meets the higher term after the election, in any follower's answer.
      const forced = this.#forced.get(before.term);
      const forcedBy = forced && forced.at <= latest.at ? (this.#names.get(forced.by) ?? null) : null;
      return { lost: { node, how: 'unknown', at: milliseconds(end.at) }, forcedBy, afterMs: null };
    }
    const { how, at } = known;
    return { lost: { node, how, at }, forcedBy: null, afterMs: durationOf(known, latest) };
  }
}

function isBetween(event: Logged, first: Logged, last: Logged): boolean {
  if (!clocksAgree(event, last)) return event.tick >= first.tick && event.tick <= last.tick;
  const at = Date.parse(event.at);
  return at >= Date.parse(first.at) && at <= Date.parse(last.at);
}

/** Whether nobody set the clock between the two. */
function clocksAgree(one: Logged, other: Logged): boolean {
  const byWall = Date.parse(other.at) - Date.parse(one.at);
  return Math.abs(byWall - (other.tick - one.tick)) < LAG_MS;
}

/** The log's own times are the more exact ones, while they can be trusted. Milliseconds. */
function durationOf(loss: TimedLoss, election: Election): number {
  const byWall = Date.parse(milliseconds(election.at)) - Date.parse(loss.at);
  return Math.max(0, Math.round(clocksAgree(loss, election) ? byWall : election.tick - loss.tick));
}

function milliseconds(at: string): string {
  return new Date(at).toISOString();
}

function compareTerms(a: string, b: string): number {
  return a.length - b.length || a.localeCompare(b);
}
