import type { Cluster } from '@shared/contract/local';
import type { MembersReport, MembersState } from '@shared/contract/members';
import type { Story } from '@shared/contract/stories';
import { healthOf } from '@shared/health/health';
import { type LeaderTrail, nextTrail } from '@shared/health/leader-trail';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Live } from '../base/live';
import { clockRollback } from '../base/scheduling/clock-rollback';
import { CalmReports } from './calm-reports';

export interface Narration {
  /** Reading it can make the narrator tell all stories again, which takes up to 20 ms. */
  readonly storiesSoFar: readonly Story[];
  onChange(listener: () => void): Disposable;
}

/** What only a local cluster has. */
interface LocalSources {
  /** undefined once the cluster is deleted. */
  readonly cluster: Live<Cluster | undefined>;
  readonly timeline: Narration;
}

/** Keeps the members' status and their health up to date. A new leader is reported at once, and the story of its election follows. */
export class LiveHealth implements Disposable {
  readonly state: Live<MembersReport>;
  readonly #reports: CalmReports;
  readonly #store = new DisposableStore();
  #cluster: Cluster | null = null;
  #trail: LeaderTrail = [];
  #stories: readonly Story[];
  #lastLeader: string | null;
  #isDue = false;
  #narrating: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly members: Live<MembersState>,
    private readonly local: LocalSources | null,
    /** Changes when a user asks the members, and so expects to see each answer. */
    refreshes?: Live<unknown>,
  ) {
    this.#stories = local?.timeline.storiesSoFar ?? [];
    this.#lastLeader = this.#stories.findLast(({ leader }) => leader !== null)?.leader ?? null;
    this.#store.add(members.onChange(() => this.#updateSoon()));
    this.#reports = this.#store.add(new CalmReports(this.#report()));
    this.state = this.#reports.state;
    if (refreshes) this.#store.add(refreshes.onChange(() => this.#reports.wake()));
    if (!local) return;
    this.#store.add(local.cluster.onChange(() => this.#updateSoon()));
    this.#store.add(local.timeline.onChange(() => this.#narrateSoon(local)));
    this.#store.defer(() => clearTimeout(this.#narrating));
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  /** One log line or answer changes several sources in a row, so they are read once, after the last change. */
  #updateSoon(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    queueMicrotask(() => {
      this.#isDue = false;
      const report = this.#report();
      if (this.local && report.leader !== this.state.value.leader) this.#narrateSoon(this.local);
      if (!this.#store.disposed) this.#reports.take(report);
    });
  }

  /** Asks the narrator after the report has left. Only a leader has a story to show, so an election is not slowed down. */
  #narrateSoon({ timeline }: LocalSources): void {
    if (!this.members.value.leader) return;
    this.#narrating ??= setTimeout(() => {
      this.#narrating = undefined;
      this.#stories = timeline.storiesSoFar;
      this.#updateSoon();
    });
  }

  #report(): MembersReport {
    const state = this.members.value;
    this.#cluster = this.local?.cluster.value ?? this.#cluster;
    this.#trail = nextTrail(this.#trail, state);
    this.#lastLeader = state.leader?.name ?? this.#lastLeader;
    const past = { stories: this.#stories, lastLeader: this.#lastLeader, clockJumps: clockRollback.jumps };
    return { ...state, health: healthOf(state, { cluster: this.#cluster, trail: this.#trail, ...past }) };
  }
}
