import type { Ballot } from '@shared/contract/moments';
import { MAX_LANES } from '@shared/contract/timeline';
import { type Evidence, isCandidacy } from './roster';

/** One attempt of a node to be elected: its pre-votes and the votes that follow them. */
interface Attempt {
  readonly began: Evidence;
  readonly ballot: Ballot;
  /** The node's term before it stood. */
  readonly termBefore: string;
  /** Whether the node logged its own vote. Without that line, the lines of answers may be missing too. */
  isLogged: boolean;
  isAnswered: boolean;
}

/** The time in which one node has no leader, as its own log shows it. */
export class LeaderlessSpell {
  readonly attempts: Attempt[] = [];
  /** The node and those that it asked. */
  readonly voters: Set<string>;
  /** By peer. */
  readonly unreachable = new Map<string, Evidence>();
  /** Its line about the loss of the leader, if the log has it. */
  lost: Evidence | null = null;
  #isAsking = false;

  constructor(readonly first: Evidence) {
    this.voters = new Set([first.node]);
  }

  /** Takes a moment of its node. */
  take(moment: Evidence): void {
    const { node, what } = moment;
    if (what.kind === 'lost') this.lost ??= moment;
    if (what.kind === 'asks' && this.voters.size < MAX_LANES) this.voters.add(what.peer);
    if (what.kind === 'cannot-connect' && this.voters.has(what.peer)) this.unreachable.set(what.peer, moment);
    const attempt = this.attempts.at(-1);
    if (what.kind === 'hears' && attempt) attempt[what.peer === node ? 'isLogged' : 'isAnswered'] = true;
    if (what.kind !== 'became') return;
    const ballot = what.role === 'candidate' ? 'vote' : 'pre-vote';
    const termBefore = ballot === 'vote' ? String(BigInt(what.term) - 1n) : what.term;
    if (isCandidacy(moment) && !(this.#isAsking && ballot === 'vote'))
      this.attempts.push({ began: moment, ballot, termBefore, isLogged: false, isAnswered: false });
    this.#isAsking = what.role === 'pre-candidate';
  }

  /** The first attempts in a row that nobody answered. */
  get unanswered(): readonly Attempt[] {
    const isSilent = ({ isLogged, isAnswered }: Attempt) => isLogged && !isAnswered;
    const first = this.attempts.findIndex(isSilent);
    const end = this.attempts.findIndex((attempt, index) => index > first && !isSilent(attempt));
    return first < 0 ? [] : this.attempts.slice(first, end < 0 ? undefined : end);
  }
}
