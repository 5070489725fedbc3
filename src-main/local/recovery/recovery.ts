import { randomUUID } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { SnapshotFile } from '@shared/contract/local';
import { compareMinors, updateOf } from '@shared/etcd/versions';
import { Failure, isFailure } from '../../base/failure';
import { databaseOf, goesDownTo, minorIn } from '../data/stored-versions';
import { copy, erase, move, refuseGoneCluster, unfinishedOf } from '../data/folders';
import { snapshotCopyIn } from '../data/leftovers';
import { joinInTurn } from '../membership/join-in-turn';
import { hasVote } from '../node/member-of';
import type { LocalNode } from '../node/node';
import { refuseWithoutData } from '../node/without-data';
import { untilServing } from '../node/until-serving';
import type { ClusterRecord } from '../record/record';
import { asideOf, forgetEmpty, keepUndone, putAside, takeBack, unusedStamp } from './aside';
import { hasQuorum } from './quorum';
import { contentsOf, refuseDamaged, refuseWithoutRoom } from './snapshot-contents';
import { fingerprintOf, withCopy } from './snapshot-copy';
import { SnapshotTool } from './snapshot-tool';

/** The first node reads all of its database, and then waits for up to two election timeouts of 50 s at most. Milliseconds. */
const SERVES_WITHIN_MS = 180_000;

/** Later restores are not raised above a higher revision than this, so one odd file cannot use up the revisions for good. */
const MAX_RAISED = 2n ** 53n;
/** A file with a higher revision is refused, because a restore could raise it beyond what Quorate accepts. */
const MAX_RESTORED = 2n ** 61n;

/** Why a snapshot is restored: see `fromSnapshot`, `fromCheckpoint` and `asClone`. */
type Purpose =
  | { readonly kind: 'restore'; readonly fingerprint: string | undefined }
  | { readonly kind: 'checkpoint' }
  | { readonly kind: 'clone'; readonly adjust: (first: LocalNode) => Promise<void> };

/** The nodes that begin a new cluster together. */
type Founders = readonly [LocalNode, ...LocalNode[]];

/** What a recovery needs from its cluster. */
export interface RecoveryContext {
  readonly nodes: () => readonly LocalNode[];
  readonly record: () => ClusterRecord;
  /** Saves these fields of the record. */
  readonly note: (
    change: Pick<ClusterRecord, 'aside' | 'awaitsAuth' | 'raisedTo' | 'recoveryUndone'>,
  ) => Promise<void>;
  /** What a node was when it answered last. */
  readonly roleOf: (node: LocalNode) => 'voter' | 'learner';
  /** Keeps other actions off the cluster. The signal aborts when the user wants to stop it. */
  readonly during: (
    action: 'starting' | 'stopping',
    work: (signal: AbortSignal) => Promise<void>,
  ) => Promise<void>;
  /** Forgets the member list, and what nodes that do not run answered last, because they have other data now. */
  readonly forgetAnswers: (nodes: readonly LocalNode[]) => void;
  /** Stops all nodes. */
  readonly stop: () => Promise<void>;
  readonly start: (nodes: readonly LocalNode[]) => Promise<void>;
  /** Starts a node that forgets the other members. */
  readonly startAlone: (node: LocalNode) => Promise<void>;
  /** See `ChosenEtcd.find`. */
  readonly findEtcd: () => Promise<ClusterRecord['etcd']>;
  /** See `Runner.refuseUnstartable`. */
  readonly refuseUnstartable: (first: LocalNode) => Promise<void>;
  /** Throws ETCD_DOWNGRADE or ETCD_STEPWISE for data of that version that the cluster's etcd must not have. */
  readonly refuseData: (minor: string | null) => void;
  /** The process that has the database of a data folder open; null for none, and for other files. */
  readonly writerOf: (file: string) => Promise<number | null>;
}

/**
 * Brings back a cluster that cannot go on: one node begins a new cluster with the data that is left, and the others join it. What
 * the nodes had before is kept in a folder beside their data. Until the first node serves, all of it is put back when something
 * fails, or at the next start when the app was killed: with the data of before, some nodes could form the old cluster beside the
 * new one.
 */
export class Recovery {
  readonly #cluster: RecoveryContext;

  constructor(cluster: RecoveryContext) {
    this.#cluster = cluster;
  }

  /**
   * Goes on with the data of one node. Writes that only the others had are not in the cluster any more, nor are those of the
   * node's last batch interval (100 ms by default) if it crashed: etcd drops what its log does not say was agreed on. Throws NODE_DATA_GONE, NODE_NO_DATA_YET,
   * ETCD_DOWNGRADE, ETCD_STEPWISE or RECOVERY_NOT_NEEDED before anything changes, and RECOVERY_UNDONE when the node does not serve alone.
   */
  async fromNode(node: LocalNode): Promise<void> {
    const { during, forgetAnswers, nodes, refuseData, startAlone, stop } = this.#cluster;
    await during('starting', async (signal) => {
      refuseWithoutData(node, nodes());
      // The data may be an old backup. etcd is no judge of that: 3.7.3 panics at the data of 3.5, while 3.7.5 takes it over.
      if (!node.lives) refuseData(minorIn(databaseOf(node.dataFolder)));
      await this.#cluster.refuseUnstartable(node);
      if (await hasQuorum(nodes())) throw new Failure('RECOVERY_NOT_NEEDED', {});
      const tool = await this.#tool();
      await this.#begin([node], signal, async (aside) => {
        await copy(asideOf(node, aside), node.dataFolder);
        if (node.awaitsData && (await contentsOf(databaseOf(node.dataFolder))).revision <= 1n)
          throw new Failure('NODE_NO_DATA_YET', { node: node.name });
        // Its latest writes may stand in its log alone, which etcd adds to the database when it starts. A learner or a removed
        // member cannot start alone, because etcd panics without a voter. A node that is still joining may be a learner.
        if (hasVote(node)) {
          forgetAnswers([node]);
          await startAlone(node);
          await served(node);
          await stop();
        }
        // With its log it would not do: etcd 3.4 gives the others fewer writes from there than the node itself has.
        const database = databaseOf(node.dataFolder);
        // The user may have put back data from before a restore.
        const revision = this.#raisedTo > 0n ? (await contentsOf(database)).revision : 0n;
        await this.#make(database, revision, [node], tool);
        await erase(node.dataFolder);
        await move(madeFor(node), node.dataFolder);
      });
    });
  }

  /** What a snapshot file holds. Throws as `fromSnapshot`. */
  async look(file: string, signal?: AbortSignal): Promise<SnapshotFile> {
    for (const { folder } of this.#cluster.nodes()) refuseGoneCluster(dirname(folder));
    const fingerprint = await fingerprintOf(file);
    await this.#refuseAtOnce(file);
    const { raises } = await this.#tool(signal);
    const { revision, minor, ...contents } = await this.#checked(file, signal);
    const { etcd } = this.#cluster.record();
    const isDowngrading = minor !== null && compareMinors(minor, etcd.version) < 0 && goesDownTo(minor, file);
    return { ...contents, fingerprint, revision: String(revision), etcd: minor, raises, isDowngrading };
  }

  /**
   * Goes on with a snapshot file, or with the database of a data folder. All later writes are not in the cluster any more.
   * Throws ETCD_REPLACED, RESTORE_TOOL_UNUSABLE, SNAPSHOT_IN_USE, SNAPSHOT_NEEDS_ROOM, SNAPSHOT_UNUSABLE, SNAPSHOT_OF_OTHER_VERSION,
   * and SNAPSHOT_CHANGED when the file no longer has the `fingerprint` that `look` gave. Throws CANCELLED when a stop comes before
   * the new data is ready. In all these cases nothing has changed.
   */
  fromSnapshot(file: string, fingerprint?: string): Promise<void> {
    return this.#fromFile(file, { kind: 'restore', fingerprint });
  }

  /** As `fromSnapshot`, but all voters get the data and start together. That is faster, since a join takes etcd 5 s or more. */
  fromCheckpoint(file: string): Promise<void> {
    return this.#fromFile(file, { kind: 'checkpoint' });
  }

  /**
   * As `fromSnapshot`, for a new cluster. No client has seen its revisions, so they stay as they are, with their history. `adjust`
   * runs when the first node serves, before the others join.
   */
  asClone(file: string, adjust: (first: LocalNode) => Promise<void>): Promise<void> {
    return this.#fromFile(file, { kind: 'clone', adjust });
  }

  async #fromFile(file: string, purpose: Purpose): Promise<void> {
    const fingerprint = purpose.kind === 'restore' ? purpose.fingerprint : undefined;
    const adjust = purpose.kind === 'clone' ? purpose.adjust : undefined;
    const { during, nodes, note, record, roleOf } = this.#cluster;
    const voters = nodes().filter((node) => roleOf(node) === 'voter');
    // A node that is down may not be able to start.
    const first = voters.find(({ lives }) => lives) ?? voters[0] ?? nodes()[0];
    if (!first) return;
    const members = voters.filter((node) => node !== first && !node.record.joins && !node.record.isRemoved);
    const founders: Founders = purpose.kind === 'checkpoint' ? [first, ...members] : [first];
    await during('starting', async (signal) => {
      await this.#refuseAtOnce(file);
      refuseGoneCluster(dirname(first.folder));
      const seen = { file, fingerprint: fingerprint ?? (await fingerprintOf(file)) };
      const own = snapshotCopyIn(dirname(first.folder));
      await withCopy(seen, own, signal, async () => {
        const tool = await this.#tool(signal);
        const { revision } = await this.#checked(own, signal);
        await this.#make(own, purpose.kind === 'clone' ? null : revision, founders, tool);
      }).catch((cause: unknown) => {
        throw signal.aborted ? new Failure('CANCELLED', { action: 'restore' }, { cause }) : cause;
      });
      try {
        for (const node of founders) await this.#cluster.refuseUnstartable(node);
        await this.#begin(
          founders,
          signal,
          async () => {
            for (const node of founders) await move(madeFor(node), node.dataFolder);
            // The snapshot may have authentication off.
            if (record().security === 'password') await note({ awaitsAuth: true });
          },
          adjust,
        );
      } catch (error) {
        // The snapshot was damaged, not the node's old data.
        if (isFailure(error) && error.code === 'RECOVERY_UNDONE')
          for (const node of founders) node.forgetTrouble('data-corrupt');
        throw error;
      } finally {
        await eraseMade(founders);
      }
    });
  }

  /** Whether data lies aside that belongs to the nodes. */
  get isUnfinished(): boolean {
    return this.#cluster.record().aside !== undefined;
  }

  /**
   * Puts the data back that lies aside since the app was killed, or since that failed. Called when the app starts, and before nodes
   * do: what they write meanwhile would be lost.
   */
  async undoUnfinished(): Promise<void> {
    const { during, nodes, record, stop } = this.#cluster;
    const { aside } = record();
    if (aside === undefined) return;
    await during('stopping', async () => {
      await stop();
      for (const node of nodes()) await keepUndone(node, aside);
      await this.#putBack(aside, nodes());
    });
  }

  get #raisedTo(): bigint {
    return BigInt(this.#cluster.record().raisedTo ?? 0);
  }

  /** What can be refused without reading the whole file: a folder, a database that an etcd still writes to, and one that is too large. */
  async #refuseAtOnce(file: string): Promise<void> {
    const isFolder = (await stat(file).catch(() => null))?.isDirectory() ?? false;
    if (isFolder) throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null });
    const pid = await this.#cluster.writerOf(file);
    if (pid !== null) throw new Failure('SNAPSHOT_IN_USE', { path: file, pid });
    const nodes = this.#cluster.nodes();
    if (nodes[0]) await refuseWithoutRoom(file, dirname(nodes[0].folder), nodes.length);
  }

  /** The contents of a file that this cluster can be restored from. */
  async #checked(file: string, signal?: AbortSignal): ReturnType<typeof contentsOf> {
    const [written, { version }] = [minorIn(file), this.#cluster.record().etcd];
    const { kind } = updateOf(written, version);
    if (written !== null && (kind === 'older' || kind === 'stepwise'))
      throw new Failure('SNAPSHOT_OF_OTHER_VERSION', { path: file, written, version });
    await refuseDamaged(file, signal);
    const contents = await contentsOf(file, signal);
    if (contents.revision < 0n || contents.revision > MAX_RESTORED)
      throw new Failure('SNAPSHOT_UNUSABLE', { path: file, reason: null });
    return contents;
  }

  /** Throws RESTORE_TOOL_UNUSABLE, or ETCD_REPLACED when the system has put another version in place of the cluster's etcd. */
  async #tool(signal?: AbortSignal): Promise<SnapshotTool> {
    return SnapshotTool.beside(await this.#cluster.findEtcd(), signal);
  }

  /** Makes the founders' data (see `madeFor`) from a file at `revision`. With null, its revisions are not raised. */
  async #make(file: string, revision: bigint | null, founders: Founders, tool: SnapshotTool): Promise<void> {
    refuseGoneCluster(dirname(founders[0].folder));
    const lag = (from: bigint) => (this.#raisedTo > from ? this.#raisedTo - from : 0n);
    const behind = revision === null ? null : lag(revision);
    const token = `quorate-${this.#cluster.record().id}-${randomUUID()}`;
    await eraseMade(founders);
    try {
      for (const node of founders) {
        const peers = founders.filter((other) => other !== node).map(({ record }) => record);
        const begins = await tool.restore(file, {
          node: node.record,
          peers,
          token,
          dataFolder: madeFor(node),
          behind,
        });
        if (begins > this.#raisedTo && begins < MAX_RAISED)
          await this.#cluster.note({ raisedTo: String(begins) });
      }
    } catch (error) {
      await eraseMade(founders);
      throw error;
    }
  }

  /**
   * `prepare` puts the founders' data in place; what they had before lies aside then. `signal` ends only the wait for the others.
   * Throws RECOVERED_ALONE, RECOVERED_IN_PART and RECOVERY_STOPPED.
   */
  async #begin(
    founders: Founders,
    signal: AbortSignal,
    prepare: (aside: string) => Promise<void>,
    adjust?: (first: LocalNode) => Promise<void>,
  ): Promise<void> {
    const { forgetAnswers, nodes, note, roleOf, start, stop } = this.#cluster;
    const [first] = founders;
    const others = nodes().filter((node) => !founders.includes(node));
    const roles = others.map(roleOf);
    const joined = nodes().map((node) => [node, node.record.joins ?? null] as const);
    const aside = unusedStamp(nodes());
    // Saved first, so that the next app tells the user even if this one is killed during the stop.
    await note({ aside });
    try {
      await stop();
      for (const node of nodes()) await putAside(node, aside);
      await prepare(aside);
      forgetAnswers(founders);
      await start(founders);
      for (const node of founders) await served(node);
      await adjust?.(first);
      // All of it is saved at once: a node that is not to join could begin a cluster of its own.
      first.notes.joinAs(null);
      // It never says so itself if it refuses our user.
      first.notes.noteLearner(false);
      for (const [index, node] of others.entries()) node.notes.joinAnew(roles[index]);
      await note({ aside: undefined });
    } catch (error) {
      for (const [node, role] of joined) node.notes.joinAs(role);
      await this.#putBack(aside, founders);
      throw error;
    }
    forgetAnswers(others);
    // A copy of before belongs to another cluster now: no member would talk to a node that starts with it.
    for (const node of nodes()) node.notes.noteCopy(undefined);
    for (const node of nodes()) await forgetEmpty(node, aside);
    await joinInTurn(others, nodes(), (node) => start([node]), signal).catch((error: unknown) => {
      if (!isFailure(error)) throw error;
      // By itself, the failure would read as if nothing had changed.
      const code = error.code === 'MEMBERS_NEED_USER' ? 'RECOVERED_ALONE' : 'RECOVERED_IN_PART';
      throw new Failure(code, { node: first.name }, { cause: error });
    });
    if (signal.aborted && others.some(({ record }) => record.joins))
      throw new Failure('RECOVERY_STOPPED', { node: first.name });
  }

  /** `ran`: the nodes that may have answered with other data meanwhile. */
  async #putBack(aside: string, ran: readonly LocalNode[]): Promise<void> {
    const { forgetAnswers, nodes, note, stop } = this.#cluster;
    await stop();
    forgetAnswers(ran);
    for (const node of nodes()) await takeBack(node, aside);
    await note({ aside: undefined, recoveryUndone: true });
  }
}

/** The folder beside a node's data in which its new data is made. */
function madeFor({ dataFolder }: LocalNode): string {
  return unfinishedOf(dataFolder);
}

async function eraseMade(founders: Founders): Promise<void> {
  for (const node of founders) await erase(madeFor(node));
}

/** Waits until a started node serves. Throws DISK_FULL or RECOVERY_UNDONE when it does not; `#begin` then undoes all. */
async function served(node: LocalNode): Promise<void> {
  await untilServing(node, SERVES_WITHIN_MS);
  if (node.serves) return;
  const { state } = node.snapshot(true);
  if (state.kind === 'exited' && state.reason?.trouble === 'disk-full')
    throw new Failure('DISK_FULL', { path: node.folder });
  throw new Failure('RECOVERY_UNDONE', { node: node.name });
}
