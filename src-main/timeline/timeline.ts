import { CLUSTER, type ClientNews, type Moment } from '@shared/contract/moments';
import type { Story, StoryPart } from '@shared/contract/stories';
import { type Frame, MAX_LANES, type MomentRow, type Picture } from '@shared/contract/timeline';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { clockRollback } from '../base/scheduling/clock-rollback';
import { withName } from '../raft/log-reader';
import { Narrator } from '../raft/narrator';
import { Clients, earlier } from './clients';
import { countUpTo, insert } from './in-order';
import { Lane } from './lane';
import { type CreateNarrator, Narration } from './narration';

/** Moments that a live timeline keeps. An election of three nodes has about 25. */
const CAPACITY = 50_000;
/** With more moments in view, votes and silences are too many to tell apart. */
const MAX_DETAILED = 500;
/** Flags of all lanes together: the window draws each anew whenever the cursor moves. */
const MAX_FLAGS = 1500;

/**
 * What happened to one cluster, in order, from any source: its logs, the app, or a recording. Times are microseconds
 * since 1970.
 */
export class Timeline {
  readonly clients = new Clients();
  /** Grows with each change. */
  version = 1;
  /** How many old moments made room for new ones. */
  dropped = 0;
  readonly #end: number | null;
  readonly #listeners = new Listeners();
  readonly #lanes = new Map<string, Lane>();
  readonly #names = new Map<string, string>();
  #moments: Moment[] = [];
  /** How far the moments were moved back with the clock. */
  #setBack = clockRollback.look();
  readonly #narration: Narration;

  /** `end` is when a recording ends; a live timeline has none. */
  constructor(end: number | null = null, createNarrator: CreateNarrator = () => new Narrator()) {
    this.#end = end;
    this.#narration = new Narration(
      () => this.#moments,
      () => this.#changed(),
      createNarrator,
    );
  }

  get end(): number {
    return this.#end ?? Date.now() * 1000;
  }

  get moments(): readonly Moment[] {
    return this.#moments;
  }

  /** Moments may come in any order. Those of nodes beyond `MAX_LANES` are left out. */
  add(told: Moment): void {
    this.#followClock();
    const moment = withName(told, this.#names);
    const lane = this.#laneOf(moment.node);
    if (!lane) return;
    lane.add(moment);
    if (insert(this.#moments, moment)) this.#narration.append(moment);
    else this.#narration.invalidate();
    if (this.#end === null && this.#moments.length > CAPACITY) this.#dropOldest();
    this.#changed();
  }

  /** A workload measures time from its start; `lagThen` is `clockRollback.lag()` at that moment. */
  addClients(news: ClientNews, lagThen?: number): void {
    this.#followClock();
    this.clients.add(lagThen === undefined ? news : earlier(news, clockRollback.lag() - lagThen));
    this.#changed();
  }

  /** Calls a member by the name of its node, also in earlier moments. */
  name(memberId: string, node: string): void {
    if (this.#names.get(memberId) === node) return;
    this.#names.set(memberId, node);
    this.#replace(this.#moments.map((moment) => withName(moment, this.#names)));
    this.#changed();
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  rows(from: number, to: number): readonly MomentRow[] {
    return this.#moments.slice(from, to).map((moment, index) => {
      const before = this.#moments[from + index - 1];
      return { ...moment, after: before ? moment.at - before.at : null };
    });
  }

  picture(frame: Frame): Picture {
    this.#followClock();
    const [first, last] = [countUpTo(this.#moments, frame.from), countUpTo(this.#moments, frame.to)];
    const isDetailed = last - first <= MAX_DETAILED;
    const votes = isDetailed ? this.#moments.slice(first, last).filter(isVote) : [];
    const stories = isDetailed
      ? this.#narration.soFar.filter(({ from, to }) => from < frame.to && (to ?? Infinity) > frame.from)
      : [];
    const max = Math.floor(MAX_FLAGS / this.#lanes.size);
    const marks = [...[...this.#lanes.values()].flatMap((lane) => lane.marks(frame, max)), ...votes];
    return {
      lanes: [...this.#lanes]
        .filter(([node]) => node !== CLUSTER)
        .sort(([one], [other]) => one.length - other.length || one.localeCompare(other))
        .map(([node, lane]) => ({ node, spans: lane.spans(frame, this.end) })),
      marks: marks.map((mark) => ({ ...mark, line: null })),
      silences: stories.slice(0, MAX_DETAILED).flatMap(({ parts }) => parts.flatMap(silenceOf)),
      clients: this.clients.bars(frame),
    };
  }

  /** The oldest first, without what they cost the clients: see `withClients`. */
  get stories(): readonly Story[] {
    return this.#narration.all;
  }

  /** As `stories`, but a large timeline returns older ones at once, and changes when it has newer ones. */
  get storiesSoFar(): readonly Story[] {
    return this.#narration.soFar;
  }

  /** As `stories`, for a window, without blocking. A large timeline may return older stories, and changes when it has newer ones. */
  recentStories(): Promise<readonly Story[]> {
    return this.#narration.recent();
  }

  /** Adds what the clients saw, if a workload ran then. */
  withClients(story: Story): Story {
    const to = story.to ?? this.end;
    const seen = this.clients.during({ from: story.from, to });
    if (!seen) return story;
    const { outage, failed } = seen;
    const end = this.#moments.find(({ at, what }) => at >= story.from && what.kind === 'load-ends')?.what;
    const unchecked = this.#end === null && !end ? 'not-yet' : 'unknown';
    const lost = (end?.kind === 'load-ends' ? end.check?.missing : null) ?? unchecked;
    const fact = { kind: 'clients', outage: outage && outage.to - outage.from, failed, lost } as const;
    const part = { at: Math.max(to, outage?.to ?? to), node: CLUSTER, evidence: null, fact };
    const parts = [...story.parts];
    insert(parts, part);
    return { ...story, parts };
  }

  /** When the clock was set back, a live timeline moves its past back too, so that what happens next comes after it. */
  #followClock(): void {
    const step = this.#end === null ? clockRollback.look() - this.#setBack : 0;
    if (step === 0) return;
    this.#setBack += step;
    this.clients.moveBack(step);
    this.#replace(this.#moments.map((moment) => movedBack(moment, step)));
    this.#changed();
  }

  #laneOf(node: string): Lane | undefined {
    if (!this.#lanes.has(node) && this.#lanes.size <= MAX_LANES) this.#lanes.set(node, new Lane());
    return this.#lanes.get(node);
  }

  /** Keeps each node's last moment of each topic, which tell what it has been since. */
  #dropOldest(): void {
    const old = this.#moments.slice(0, CAPACITY / 5);
    const kept = new Set(new Map(old.map((moment) => [topicOf(moment), moment])).values());
    this.dropped += old.length - kept.size;
    this.#replace([...old.filter((moment) => kept.has(moment)), ...this.#moments.slice(old.length)]);
  }

  #replace(moments: Moment[]): void {
    this.#moments = moments;
    this.#narration.invalidate();
    this.#lanes.clear();
    for (const moment of moments) this.#laneOf(moment.node)?.add(moment);
  }

  #changed(): void {
    this.version++;
    this.#listeners.emit();
  }
}

/** Requests for votes and their answers count for each peer, because together they show who the voters are. */
function topicOf({ node, what }: Moment): string {
  return `${what.kind} ${node} ${what.kind === 'asks' || what.kind === 'hears' ? what.peer : ''}`;
}

function movedBack(moment: Moment, step: number): Moment {
  const { at, what } = moment;
  if (what.kind !== 'starts' || what.quietSince === null) return { ...moment, at: at - step };
  return { ...moment, at: at - step, what: { ...what, quietSince: what.quietSince - step } };
}

function isVote({ what }: Moment): boolean {
  return what.kind === 'asks' || what.kind === 'votes';
}

function silenceOf({ at, node, fact }: StoryPart): Picture['silences'] {
  return fact.kind === 'notices' && fact.after !== null ? [{ node, from: at - fact.after, to: at }] : [];
}
