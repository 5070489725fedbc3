import { isDeepStrictEqual } from 'node:util';
import type { FailureValue } from '@shared/contract/base/failures';
import type { LogRow } from '@shared/contract/logs';
import type { MemberStatus } from '@shared/contract/members';
import { errorText } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { DisposableStore } from '../../base/lifecycle';
import type { Log } from '../../base/log';
import type { NamedMember } from '../../etcd/calls/cluster';
import type { Credentials } from '../../etcd/client/credentials';
import { NodeLog } from '../../logs/node-log';
import { MemberObserver } from '../../members/observer';
import type { ObservedEndpoint } from '../../members/row';
import { folderHolder } from '../process/folder-holder';
import { LoggedLeader } from './logged-leader';
import { runBegin } from '../node/log-file';
import { nodeOf } from '../node/member-of';
import type { LocalNode } from '../node/node';
import type { ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import { reasonOf } from '../node/trouble';

/**
 * From the first pre-vote to the last follower, an election takes a few milliseconds. Its winner is told at once. Its other
 * steps, and the calls that they cause, wait this long, because they would delay the winner.
 */
const ELECTION_MS = 50;

export interface ClusterWatchOptions {
  readonly refreshMs: () => number;
  readonly credentials: Credentials;
  readonly table: ProcessTable;
  readonly log: Log;
  /** Why the relay does not have a node's ports; null when it has them. */
  readonly shutOut: (node: LocalNode) => FailureValue | null;
  /** Called shortly after the logs tell of an election. */
  readonly changed: () => void;
  /** Called with what the members that serve last answered, at each answer. The list is empty when they all hide their status. */
  readonly served: (statuses: readonly MemberStatus[]) => void;
  /** See `MemberObserverOptions`. */
  readonly listed: (members: readonly NamedMember[], by: MemberStatus) => void;
}

/** Log lines that show that a member begins to serve, so its status is worth asking at once. 3.4 to 3.7. */
const SERVING =
  /^(?:ready to serve client requests|now serving peer|serving client traffic|published local member)/;
/** etcd waits for the lock on its data, or for a slow disk; it cannot tell which. */
const LOCKED = /flocked by another process|another etcd process is using/;
/** The start time that the system reports for a process is off by at most this much. Milliseconds. */
const START_TOLERANCE_MS = 2000;

/** Watches a cluster's nodes from outside: their members' answers and their logs. */
export class ClusterWatch implements Disposable {
  readonly observer: MemberObserver;
  readonly #nodes: readonly LocalNode[];
  readonly #options: ClusterWatchOptions;
  readonly #store = new DisposableStore();
  readonly #byLog = new LoggedLeader();
  readonly #logs = new Map<string, NodeLog>();
  #paused: readonly LocalNode[] = [];
  #endpoints: readonly ObservedEndpoint[] = [];
  #afterElection: ReturnType<typeof setTimeout> | undefined;

  constructor(nodes: readonly LocalNode[], options: ClusterWatchOptions) {
    this.#nodes = nodes;
    this.#options = options;
    this.begin(new Date());
    const leaderByLog = () => this.#byLog.leader();
    this.observer = this.#store.add(
      new MemberObserver({
        intervalMs: options.refreshMs,
        credentials: options.credentials,
        leaderByLog,
        listed: options.listed,
        nodeOf: (member) => nodeOf(member, nodes),
        isLocal: true,
        log: options.log,
      }),
    );
    this.#store.defer(() => clearTimeout(this.#afterElection));
    this.nodesChanged();
    this.#store.add(this.observer.state.onChange(() => this.observe()));
  }

  get runningSince(): Date {
    return this.#byLog.since;
  }

  /**
   * The log of a node. Reading starts when the node first runs or the log is first asked for. A node with the name of a removed one has the same
   * file, and continues its log.
   */
  log({ name, logFile }: LocalNode): NodeLog {
    const known = this.#logs.get(name);
    if (known) return known;
    const log = this.#store.add(new NodeLog({ file: logFile, node: name }));
    this.#logs.set(name, log);
    const writer = () => this.#nodes.find((node) => node.name === name);
    this.#store.add(log.onRecord((line) => this.#logged(writer(), line)));
    return log;
  }

  /** The cluster runs since `since`; log lines from before belong to an earlier run. */
  begin(since: Date): void {
    this.#byLog.begin(since);
  }

  /**
   * As `begin`, for processes found running. The system's start time is not exact, and the run before may have ended just then, in a
   * higher term if the cluster was recovered. So the time of a run's first log line is used when it is close to the start time.
   */
  beginBefore(living: readonly { readonly node: LocalNode; readonly entry: ProcessEntry }[]): void {
    const starts = living.map(({ node, entry }) => {
      const started = Date.parse(entry.startedAt);
      const logged = Date.parse(runBegin(node.logFile, node.record.logOffset) ?? '');
      return Math.abs(logged - started) <= START_TOLERANCE_MS ? logged : started - START_TOLERANCE_MS;
    });
    if (starts.length > 0) this.begin(new Date(Math.min(...starts)));
  }

  nodeStarts(node: LocalNode): void {
    this.#byLog.nodeStarts(node.name);
  }

  /** A node got a process, lost it, or was paused, by us or by somebody else. */
  nodesChanged(): void {
    // Nodes that are kept running may outlive this watch.
    if (this.#store.disposed) return;
    const living = this.#nodes.filter(({ lives }) => lives);
    for (const node of living) this.log(node);
    for (const [name, log] of this.#logs) log.expectLines(living.some((node) => node.name === name));
    const paused = this.#nodes.filter((node) => node.process?.pausedSince);
    if (paused.some((node) => !this.#paused.includes(node))) this.observer.expectChange();
    this.#paused = paused;
    const endpoints = this.#nodes.map((node) => ({
      url: node.clientUrl,
      name: node.name,
      running: node.lives,
    }));
    if (isDeepStrictEqual(endpoints, this.#endpoints)) return;
    this.#endpoints = endpoints;
    this.observer.setEndpoints(endpoints);
  }

  /** Forgets what these nodes answered last. */
  forgetAnswers(nodes: readonly LocalNode[]): void {
    if (this.#store.disposed) return;
    this.observer.setEndpoints(
      this.#endpoints.filter(({ name }) => nodes.every((node) => node.name !== name)),
    );
    this.observer.setEndpoints(this.#endpoints);
  }

  /** Updates each node's health from what is known now. */
  observe(): void {
    const rows = new Map(this.observer.state.value.rows.map((row) => [row.endpoint, row]));
    const served: MemberStatus[] = [];
    for (const node of this.#nodes) {
      const row = rows.get(node.clientUrl);
      const lacksLeader = this.#byLog.lacksLeader(node.name);
      node.observe({ row, lacksLeader, shutOut: this.#options.shutOut(node) });
      if (node.serves && row?.status && row.failure === null) served.push(row.status);
      // The system does not report the end of a process that is not our child, so check one whose member is
      // silent.
      if (row?.failure && node.process?.adopted) this.#inBackground(node.look());
    }
    if (this.#nodes.some(({ serves }) => serves)) this.#options.served(served);
  }

  get disposed(): boolean {
    return this.#store.disposed;
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  /** Handles a line of a node's log. Lines of earlier runs arrive, too, and say nothing about this run. */
  #logged(node: LocalNode | undefined, line: LogRow): void {
    const before = this.#byLog.leader();
    if (this.#byLog.take(line)) {
      const now = this.#byLog.leader();
      if (now !== null && now.term !== before?.term) this.#tellLogged();
      this.#afterElection ??= setTimeout(() => {
        this.#afterElection = undefined;
        this.#options.changed();
        this.#tellLogged();
        void this.observer.refresh();
      }, ELECTION_MS);
    }
    if (!node) return;
    const started = node.process?.startedAt;
    // Both times have the same format down to milliseconds.
    if (started === undefined || line.at === null || line.at.slice(0, 23) < started.slice(0, 23)) return;
    if (SERVING.test(line.message)) void this.observer.refresh(node.name);
    if (!node.serves && LOCKED.test(line.message))
      this.#inBackground(this.#giveUpWhenLocked(node, line.message));
  }

  #tellLogged(): void {
    this.observe();
    this.observer.reread();
  }

  #inBackground(work: Promise<void>): void {
    work.catch((error: unknown) => {
      this.#options.log.warn('a node could not be checked', { reason: errorText(error) });
    });
  }

  /** Gives up a node whose data another process has open; it would wait forever. */
  async #giveUpWhenLocked(node: LocalNode, message: string): Promise<void> {
    const holder = await folderHolder(node.dataFolder, this.#options.table, node.process?.pid);
    if (holder === null) return;
    const { trouble, detail } = reasonOf([message]);
    await node.giveUp({ trouble, detail: `${detail} (PID ${holder})` });
  }
}
