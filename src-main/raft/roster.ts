import { isDeepStrictEqual } from 'node:util';
import { type LinkFault, reachedBy } from '@shared/contract/links';
import { MAX_NODES } from '@shared/contract/local';
import type { Moment } from '@shared/contract/moments';
import type { Absence } from '@shared/contract/stories';
import { MAX_LANES } from '@shared/contract/timeline';
import { quorumOf } from '@shared/etcd/quorum';
import { type RaftState, nextRaftState, UNKNOWN } from './raft-state';

/** Only this many of the latest link faults count. With more, a story may not mention a lost quorum. */
const MAX_FAULTS = 20;

/** Room for the nodes that have a lane, and for as many that only others name. A made-up log can name any number. */
const MAX_SEATS = 2 * MAX_LANES;

/** A moment, and its index in the timeline. */
export interface Evidence extends Moment {
  readonly index: number;
}

/** A node's latest candidacy. */
interface Round {
  readonly began: Evidence;
  /** A candidate asks every voter, so these are all of them. */
  readonly voters: Set<string>;
  readonly granted: Set<string>;
}

interface Seat {
  raftState: RaftState;
  /** What keeps its process from running, and what cut it off. The two begin and end independently. */
  halt: Evidence | null;
  cut: Evidence | null;
  /** `halt`, or else `cut`; null while it takes part. */
  absence: Evidence | null;
  /** When it first stood for election, since it last knew a leader. */
  firstCandidacy: Evidence | null;
  round: Round | null;
  hasPreVote: boolean;
  /** Its latest term, and whether its status showed that after a higher one. */
  lastTerm: bigint;
  lostTerms: boolean;
}

/** What is known of each node, up to the latest moment. */
export class Roster {
  readonly #seats = new Map<string, Seat>();
  #faults: readonly LinkFault[] = [];

  of(node: string): Readonly<Seat> {
    return this.#seatOf(node);
  }

  /** The moments at which the voters that are absent now left, the earliest first. */
  get absences(): readonly Evidence[] {
    return [...this.#seats.values()]
      .flatMap(({ absence, raftState }) => (absence && !raftState.isLearner ? [absence] : []))
      .sort((one, other) => one.index - other.index);
  }

  /** Whether so many voters are paused that the rest cannot be a quorum. */
  get isHalfPaused(): boolean {
    return 2 * this.absences.filter(({ what }) => what.kind === 'pauses').length >= this.#seats.size;
  }

  /** The learners that run. */
  get learners(): readonly string[] {
    return [...this.#seats].flatMap(([node, { raftState, absence }]) =>
      raftState.isLearner && !absence ? [node] : [],
    );
  }

  take(moment: Evidence): void {
    const { node, what } = moment;
    const seat = this.#seatOf(node);
    const wasPaused = seat.raftState.isPaused;
    seat.raftState = nextRaftState(seat.raftState, what);
    if (runs(seat)) seat.halt = null;
    else if (!seat.halt || wasPaused !== seat.raftState.isPaused) seat.halt = moment;
    seat.cut = seat.raftState.isCutOff ? (seat.cut ?? moment) : null;
    seat.absence = seat.halt ?? seat.cut;
    if (what.kind === 'became') {
      seat.lostTerms = moment.line === null && BigInt(what.term) < seat.lastTerm;
      seat.lastTerm = BigInt(what.term);
    }
    if (what.kind === 'asks') seat.round?.voters.add(what.peer);
    if (what.kind === 'hears' && what.granted) seat.round?.granted.add(what.peer);
    if (!isCandidacy(moment)) return;
    seat.firstCandidacy ??= moment;
    seat.round = { began: moment, voters: new Set([node]), granted: new Set([node]) };
    seat.hasPreVote ||= seat.raftState.role === 'pre-candidate';
  }

  takeFault(fault: LinkFault, isOver: boolean): void {
    const others = this.#faults.filter((each) => !isDeepStrictEqual(each, fault));
    this.#faults = isOver ? others : [...others, fault].slice(-MAX_FAULTS);
  }

  /**
   * Call it after the narrator has handled a moment. A node that knows a leader, or restarts, is no longer a candidate.
   */
  settle({ node, what }: Moment): void {
    const seat = this.#seatOf(node);
    if (what.kind === 'follows' || what.kind === 'starts' || seat.raftState.role === 'leader')
      seat.firstCandidacy = null;
  }

  /** The first candidacy that led to an election: the winner's, or another one that began at most `within` before that. */
  firstToStand(elected: Moment, within: number): Evidence | undefined {
    const since = (this.#seats.get(elected.node)?.firstCandidacy ?? elected).at - within;
    return [...this.#seats.values()]
      .flatMap(({ firstCandidacy }) => (firstCandidacy && firstCandidacy.at >= since ? [firstCandidacy] : []))
      .sort((one, other) => one.index - other.index)[0];
  }

  /** How many of these voters can work together at most, if that is known to be no majority. */
  shortOfQuorum(voters: ReadonlySet<string>): number | null {
    const running = [...voters].filter((node) => runs(this.#seats.get(node) ?? newSeat()));
    // Only local clusters have faults. A recording may claim them of more nodes, and each is tried on each pair.
    const groups = running.length > MAX_NODES ? [running] : [...reachedBy(this.#faults, running).values()];
    const together = Math.max(0, ...groups.map(({ length }) => length));
    return together < quorumOf(voters.size) ? together : null;
  }

  /** Whether the votes of a round explain its victory. They do not when lines of the log are missing. */
  addsUp({ voters, granted }: Round, term: string): boolean {
    if (granted.size < quorumOf(voters.size) || granted.size > voters.size) return false;
    const hasFollower = [...this.#seats.values()].some(
      ({ raftState }) => raftState.role === 'follower' && raftState.term === term && !raftState.isLearner,
    );
    return voters.size > 1 || !hasFollower;
  }

  forget(node: string): void {
    this.#seats.delete(node);
  }

  #seatOf(node: string): Seat {
    const seat = this.#seats.get(node) ?? newSeat();
    if (this.#seats.size < MAX_SEATS) this.#seats.set(node, seat);
    return seat;
  }
}

export function isCandidacy({ what }: Moment): boolean {
  return what.kind === 'became' && (what.role === 'pre-candidate' || what.role === 'candidate');
}

/** How a node left, by the moment that `Roster` gives as its absence. */
export function absenceOf({ what }: Moment): Absence {
  if (what.kind === 'ends') return what.how;
  if (what.kind === 'pauses') return 'paused';
  return what.kind === 'stops' ? 'stopped' : 'cut-off';
}

function newSeat(): Seat {
  return {
    raftState: UNKNOWN,
    halt: null,
    cut: null,
    absence: null,
    firstCandidacy: null,
    round: null,
    hasPreVote: false,
    lastTerm: 0n,
    lostTerms: false,
  };
}

function runs({ raftState }: Seat): boolean {
  return raftState.role !== 'down' && !raftState.isPaused;
}
