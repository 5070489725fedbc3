import type { Moment } from '@shared/contract/moments';
import { type Frame, type Phase, phases, type Span } from '@shared/contract/timeline';
import { phaseOf, nextRaftState, UNKNOWN } from '../raft/raft-state';
import { countUpTo, insert, spaced } from './in-order';

type Look = Omit<Span, 'from' | 'to'>;

interface Turn extends Look {
  readonly at: number;
  until: number;
}

/** What is drawn as a sign of its own, however long the time in view is. */
const MARKED = new Set<Moment['what']['kind']>([
  'ends',
  'pauses',
  'fault',
  'dropped',
  'damaged',
  'sends-snapshot',
  'lags',
]);
/** Pixels between two such signs, at least. */
const MARKS_APART = 2;

/** The states of one node over time. */
export class Lane {
  readonly #moments: Moment[] = [];
  readonly #marks: Moment[] = [];
  readonly #ofPhase = new Map<Phase, Turn[]>();
  #turns: Turn[] = [];
  #raftState = UNKNOWN;
  /** Whether a moment came late, so that the turns must be found again. */
  #isStale = false;

  add(moment: Moment): void {
    if (MARKED.has(moment.what.kind)) insert(this.#marks, moment);
    if (!insert(this.#moments, moment)) this.#isStale = true;
    if (!this.#isStale) this.#follow(moment);
  }

  marks({ from, to, pixels }: Frame, max = Infinity): readonly Moment[] {
    return spaced(this.#marks, from, to, Math.max(0, to - from) / Math.min(max, pixels / MARKS_APART));
  }

  /**
   * What the node was in a frame, up to `end`. Of what is shorter than a pixel, the rarest phase is shown, so that a short
   * outage does not vanish. Costs pixels, not spans.
   */
  spans(frame: Frame, end: number): Span[] {
    if (this.#isStale) this.#followAll();
    const to = Math.min(frame.to, end);
    const pixel = Math.max(1, (frame.to - frame.from) / frame.pixels);
    const found: Span[] = [];
    for (let at = Math.max(frame.from, this.#turns[0]?.at ?? to); at < to;) {
      const turn = this.#turns[countUpTo(this.#turns, at) - 1];
      if (!turn) break;
      const next = Math.min(to, Math.max(turn.until, at + pixel));
      const isMixed = turn.until < next;
      const { phase, term, isCutOff } = (isMixed ? this.#rarest(at, next) : null) ?? turn;
      const span = { from: at, to: next, phase, term: isMixed ? null : term, isCutOff };
      const last = found.at(-1);
      if (last && isSame(last, span)) last.to = next;
      else found.push(span);
      at = next;
    }
    return found;
  }

  #followAll(): void {
    this.#isStale = false;
    this.#turns = [];
    this.#ofPhase.clear();
    this.#raftState = UNKNOWN;
    for (const moment of this.#moments) this.#follow(moment);
  }

  #follow({ at, what }: Pick<Moment, 'at' | 'what'>): void {
    // Unless its end was seen, nobody knows what it was since its last line.
    if (what.kind === 'starts' && what.quietSince !== null)
      this.#follow({ at: Math.min(at, what.quietSince), what: { kind: 'unseen', why: 'log-ends' } });
    const raftState = nextRaftState(this.#raftState, what);
    if (raftState === this.#raftState) return;
    this.#raftState = raftState;
    const last = this.#turns.at(-1);
    const { term, isCutOff } = raftState;
    const turn = {
      at: Math.max(at, last?.at ?? at),
      until: Infinity,
      phase: phaseOf(raftState),
      term,
      isCutOff,
    };
    if (last && isSame(last, turn)) return;
    if (last) last.until = turn.at;
    this.#turns.push(turn);
    const alike = this.#ofPhase.get(turn.phase);
    if (alike) alike.push(turn);
    else this.#ofPhase.set(turn.phase, [turn]);
  }

  #rarest(from: number, to: number): Turn | null {
    for (const phase of phases) {
      const turns = this.#ofPhase.get(phase) ?? [];
      const latest = turns[countUpTo(turns, Math.ceil(to) - 1) - 1];
      if (latest && latest.until > from) return latest;
    }
    return null;
  }
}

function isSame(one: Look, other: Look): boolean {
  return one.phase === other.phase && one.term === other.term && one.isCutOff === other.isCutOff;
}
