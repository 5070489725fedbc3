import { isDeepStrictEqual } from 'node:util';
import { keepsStatus, type MemberRow, type MembersState, type MemberStatus } from '@shared/contract/members';
import type { Disposable } from '../base/lifecycle';
import type { Live } from '../base/live';
import { LiveValue } from '../base/live';
import type { Log } from '../base/log';
import type { NamedMember } from '../etcd/calls/cluster';
import type { EtcdChannel } from '../etcd/client/channel';
import type { Credentials } from '../etcd/client/credentials';
import { Lineage } from '../etcd/client/lineage';
import { HiddenElection } from './hidden-election';
import { isLeaderLost, type Leader, leaderOf } from './leader';
import { KnownMembers } from './known-members';
import type { Clock } from './polling';
import { BESIDE_LOG_MS, FAST_MS, FastPollWindow } from './polling';
import { MemberProbe } from './probe';
import type { ObservedEndpoint } from './row';
import { SilentMembers } from './silent-members';
import { SplitBrain } from './split-brain';
import { Stalls } from './stalls';
import { Turns } from './turns';

export interface MemberObserverOptions {
  /** The interval between two calls to a member while all is well, in milliseconds; read before each call. */
  readonly intervalMs: () => number;
  readonly log: Log;
  /** Our identity and trusted CAs; not needed for plain endpoints without users. */
  readonly credentials?: Credentials;
  /** Who leads by the members' logs: they tell it first, also where members keep their status to themselves. */
  readonly leaderByLog?: () => Leader;
  /** Whether the members are nodes of this app, whose `/health` tells alarms that they hide from a caller without a user. */
  readonly isLocal?: boolean;
  /** Called with each member list, and the status of its sender. One from a member without a leader may lack the latest changes. */
  readonly listed?: (members: readonly NamedMember[], by: MemberStatus) => void;
  /** The name of the local node that runs a member; null when none does. */
  readonly nodeOf?: (member: NamedMember) => string | null;
  /** Whether the members are asked only by `refresh`. */
  readonly isManual?: boolean;
  /** For tests. */
  readonly clock?: Clock;
}

/** How long `expectChange` makes all members be polled fast: twice the default election timeout. Milliseconds. */
const EXPECT_MS = 4000;

/** The state before any member has been asked. */
export const UNOBSERVED: MembersState = {
  rows: [],
  leader: null,
  clusters: null,
  list: null,
  isProxied: false,
};

/**
 * Observes the members of one cluster. Asks each endpoint for its own status (`Maintenance.Status`) on its own
 * schedule, so that one that hangs does not delay the others. Asks every interval, and every 25 ms for up to 10 s
 * while something is about to change: an endpoint is new or does not answer, a member has no leader, or the leader
 * does not answer. Where logs tell of elections, a member in good health is asked every 100 ms instead. Follows up a broken
 * connection at once.
 */
export class MemberObserver implements Disposable {
  /** What the members' answers tell of the cluster: that of the credentials, or its own. */
  readonly lineage: Lineage;
  readonly #options: MemberObserverOptions;
  readonly #clock: Clock;
  readonly #state = new LiveValue(UNOBSERVED);
  readonly #known: KnownMembers;
  readonly #leaderless: FastPollWindow;
  readonly #silentMembers: SilentMembers;
  readonly #turns: Turns | undefined;
  readonly #stalls = new Stalls();
  readonly #hiddenElection = new HiddenElection();
  readonly #divisions: Disposable;
  /** Only for a connection, whose lineage decides where calls go. */
  readonly #splitBrain: SplitBrain | undefined;
  #endpoints: readonly ObservedEndpoint[] = [];
  #probes: ReadonlyMap<string, MemberProbe> = new Map();
  #expectUntil = 0;
  #holding = false;

  constructor(options: MemberObserverOptions) {
    this.#options = options;
    this.lineage = options.credentials?.lineage ?? new Lineage();
    this.#clock = options.clock ?? (() => performance.now());
    this.#turns = options.leaderByLog && new Turns(this.#clock);
    this.#leaderless = new FastPollWindow(this.#clock, false);
    this.#silentMembers = new SilentMembers(this.#clock, EXPECT_MS, () => this.#publish());
    this.#splitBrain =
      options.credentials && !options.isLocal ? new SplitBrain(options.credentials, this.#clock) : undefined;
    this.#known = new KnownMembers(this.#clock, () => this.#publish(), options.log, options.nodeOf);
    this.#divisions = this.lineage.clusters.onChange(() => this.#publish());
  }

  /** Whether a write should wait, because a follower may hand it to a dead leader. */
  get leaderLost(): boolean {
    return isLeaderLost(this.#state.value) || this.#hiddenElection.mayBeUnderWay;
  }

  /** Rows in the order of the endpoints. The value is replaced only when something in it changes. */
  get state(): Live<MembersState> {
    return this.#state;
  }

  /**
   * Observes these endpoints from now on. Keeps what is known of endpoints that remain, also while they do not
   * run; dials one that runs again afresh. After a change of what runs, polls fast for a while.
   */
  setEndpoints(endpoints: readonly ObservedEndpoint[]): void {
    const before = this.#endpoints;
    this.#endpoints = endpoints.map((each) => ({ ...each }));
    const old = this.#probes;
    const kept = new Map(endpoints.map(({ url }) => [url, old.get(url) ?? this.#probe(url)]));
    this.#probes = kept;
    for (const [url, probe] of old) if (!kept.has(url)) probe.dispose();
    this.#hold(() => {
      for (const endpoint of endpoints) kept.get(endpoint.url)?.update(endpoint);
    });
    this.#publish();
    if (!isDeepStrictEqual(before.map(whatRuns), endpoints.map(whatRuns))) this.expectChange();
  }

  /** Works out the leader again. Call this when the logs have news about it. */
  reread(): void {
    this.#publish();
  }

  /** Call this when the members are those of a new cluster. The next answer brings their list. */
  forgetList(): void {
    this.#known.forgetList();
    this.#publish();
  }

  /** Asks the endpoint of that name now, or all; concurrent callers share the calls. */
  async refresh(name?: string): Promise<void> {
    const asked = this.#endpoints.filter((each) => name === undefined || each.name === name);
    await Promise.all(asked.map(({ url }) => this.#probes.get(url)?.ask() ?? Promise.resolve()));
  }

  /** Asks all endpoints now, and one of them for the member list. */
  async refreshWithList(): Promise<void> {
    this.#known.expire();
    await this.refresh();
    await this.#known.learnt();
  }

  /** Call this when something is about to change that the members do not know yet: polls all of them fast for 4 s. */
  expectChange(): void {
    this.#expectUntil = this.#clock() + EXPECT_MS;
    this.#turns?.end();
    this.#schedule();
  }

  dispose(): void {
    for (const probe of this.#probes.values()) probe.dispose();
    this.#silentMembers.dispose();
    void this.#divisions.dispose();
    this.#splitBrain?.dispose();
    this.#probes = new Map();
    this.#endpoints = [];
    // What was known last stays, whoever still asks.
    this.#holding = true;
  }

  #probe(url: string): MemberProbe {
    return new MemberProbe(url, {
      clock: this.#clock,
      channelOptions: { ...this.#options.credentials, lineage: this.lineage },
      isLocal: this.#options.isLocal ?? false,
      isManual: this.#options.isManual,
      endpoints: () => this.#endpoints.length,
      refreshMs: this.#options.intervalMs,
      hurriedMs: () => this.#hurriedMs(),
      isResting: () => this.#turns?.isResting(url, this.#options.intervalMs()) ?? false,
      changed: () => this.#publish(),
      answered: (channel, row) => this.#answered(channel, row),
      identified: (channel) => {
        // The list needs a user, which a local cluster may not have.
        if (!this.#options.isLocal) void this.#known.learn(channel);
      },
    });
  }

  get #rows(): MemberRow[] {
    return [...this.#probes.values()].map((probe) => probe.row);
  }

  /** As data; the same object until it changes. */
  get #clusters(): MembersState['clusters'] {
    const found = this.lineage.clusters.value;
    if (found === null) return null;
    const { value } = this.#state;
    const clusters = found.map(({ clusterId, endpoints }) => ({ clusterId, endpoints: [...endpoints] }));
    return isDeepStrictEqual(clusters, value.clusters) ? value.clusters : clusters;
  }

  #hurriedMs(): number | null {
    if (this.#clock() >= this.#expectUntil && !this.#leaderless.isRecent) return null;
    return this.#options.leaderByLog ? BESIDE_LOG_MS : FAST_MS;
  }

  /**
   * A learner refuses to list the members, and one that is behind, as in a partition, may have an old list. Only a member
   * without a leader is compared with silent ones: after a restore, their last figures mean nothing.
   */
  #answered(channel: EtcdChannel, { status }: MemberRow): void {
    if (!status || status.isLearner) return;
    const isCutOff = status.leader === null && this.#known.list !== null;
    const isBehind = [...this.#probes.values()].some(
      ({ row }) =>
        (row.failure === null || (isCutOff && row.status?.clusterId === status.clusterId)) &&
        row.status?.isLearner === false &&
        applied(row.status) > applied(status),
    );
    if (isBehind) return;
    const answered = [...this.#probes.values()].flatMap(({ row }) => row.status?.memberId ?? []);
    void this.#known.learn(channel, answered).then((members) => {
      if (members) this.#options.listed?.(members, status);
    });
  }

  /** Adds to the rows what the member list and the other rows tell. */
  #completeRows(): void {
    // The leader of one cluster says nothing about the members of another, even if their IDs are the same.
    this.#stalls.update(this.#clusters ? [] : this.#rows, this.#clock());
    for (const { url, name } of this.#endpoints) {
      const probe = this.#probes.get(url);
      const memberId = probe?.memberId ?? '';
      probe?.rename(this.#known.names.get(memberId) ?? name);
      probe?.mark({ isUnlisted: this.#known.unlisted.has(memberId), isStalled: this.#stalls.has(memberId) });
    }
  }

  /** Publishes no changes of single rows while `change` runs. */
  #hold(change: () => void): void {
    this.#holding = true;
    try {
      change();
    } finally {
      this.#holding = false;
    }
  }

  #publish(): void {
    if (this.#holding) return;
    this.#hold(() => this.#completeRows());
    const rows = this.#rows;
    const { value } = this.#state;
    const clusters = this.#clusters;
    const isLost = (row: MemberRow) => this.#silentMembers.isRecent(row);
    this.#turns?.take(rows);
    this.#silentMembers.update(rows);
    if (!this.#options.isLocal) this.#hiddenElection.look([...this.#probes.values()]);
    if (clusters === null) this.#splitBrain?.look(rows);
    const byLog = this.#options.leaderByLog?.() ?? null;
    const { names, isProxied } = this.#known;
    const found = clusters === null ? leaderOf(rows, names, isLost, byLog) : null;
    // A proxy's row shows the leader now and then, but its address is not the leader's name.
    const named =
      found && isProxied ? { ...found, name: names.get(found.memberId) ?? found.memberId } : found;
    const newLeader = named ?? (isHidden(rows, byLog) ? byLog : null);
    const leader = isDeepStrictEqual(newLeader, value.leader) ? value.leader : newLeader;
    this.#watchLeader(rows, leader);
    // Members that ask for a user do not list each other any more, and may be those of a restored cluster.
    // A user who may not see the status may still list the members.
    const hidesList = (row: MemberRow) =>
      keepsStatus(row) && (this.#options.isLocal === true || row.failure?.code !== 'PERMISSION_DENIED');
    const list = clusters === null && !rows.some(hidesList) ? this.#known.list : null;
    const isSame = leader === value.leader && clusters === value.clusters && list === value.list;
    if (isSame && isProxied === value.isProxied && sameItems(rows, value.rows)) return;
    this.#state.value = { rows, leader, clusters, list, isProxied };
  }

  /** A leader that is lost or stops answering will have a successor: polls all fast until it is there. */
  #watchLeader(rows: readonly MemberRow[], leader: MembersState['leader']): void {
    const itsRow = rows.find(({ status }) => status !== null && status.memberId === leader?.memberId);
    const anyRuns = this.#endpoints.some(({ running }) => running);
    // Where members hide their status, or are of several clusters, nobody can tell who leads, however often they are
    // asked.
    const untold = leader === null && (rows.some(keepsStatus) || this.#clusters !== null);
    const isSilent = itsRow !== undefined && itsRow.failure !== null && !keepsStatus(itsRow);
    const lost = !untold && (leader === null || isSilent);
    const begun = this.#leaderless.update(anyRuns && lost);
    if (begun) this.#schedule();
  }

  #schedule(): void {
    for (const probe of this.#probes.values()) probe.schedule();
  }
}

/** Whether that member answers, but keeps its status to itself. */
function isHidden(rows: readonly MemberRow[], leader: Leader): boolean {
  return rows.some((row) => row.name === leader?.name && keepsStatus(row));
}

function whatRuns({ url, running }: ObservedEndpoint): unknown {
  return { url, running };
}

function sameItems(some: readonly unknown[], others: readonly unknown[]): boolean {
  return some.length === others.length && some.every((item, index) => item === others[index]);
}

function applied({ raftAppliedIndex }: MemberStatus): bigint {
  return BigInt(raftAppliedIndex ?? 0);
}
