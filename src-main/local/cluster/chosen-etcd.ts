import { withoutRemoved } from '@shared/contract/nodes';
import type { MemberStatus } from '@shared/contract/members';
import { compareMinors, updateOf } from '@shared/etcd/versions';
import { isSameEtcd } from '@shared/local/etcd-change';
import { Failure } from '../../base/failure';
import { databaseOf, storedVersions, hasUnsavedMembers, minorIn } from '../data/stored-versions';
import type { LocalNode } from '../node/node';
import { recordFor, recordWith } from '../record/node-etcd';
import type { ClusterRecord } from '../record/record';
import { refuseOwnFlags } from '../record/tuning';
import { refuseFor, servedVersion, withData, withEtcd, withOther, writtenBy } from './data-version';
import { asChosen, ownEtcd } from './own-etcd';
import type { ClusterContext } from './context';

/** What it needs of its cluster. */
interface ChosenFor {
  readonly nodes: readonly LocalNode[];
  readonly record: () => ClusterRecord;
  /** Changes the record without saving it. */
  readonly note: (change: Partial<ClusterRecord>) => void;
  readonly resolve: ClusterContext['resolve'];
}

/** A cluster's etcd and its data version, which limits the versions it can change to. */
export class ChosenEtcd {
  readonly #cluster: ChosenFor;
  #written: string | null;

  constructor(cluster: ChosenFor) {
    this.#cluster = cluster;
    this.#written = writtenBy(cluster.record(), { kind: 'silent' });
  }

  /** See `writtenBy`. */
  get written(): string | null {
    return this.#written;
  }

  /** Reads the version from the data, unless a process has it open. */
  lookAtData(): void {
    const { nodes, note, record } = this.#cluster;
    if (nodes.some(({ lives }) => lives)) return;
    const versions = storedVersions(withoutRemoved(nodes).map(({ dataFolder }) => dataFolder));
    note(withData(record(), versions));
    this.#written = writtenBy(record(), versions);
  }

  /** The fields of the record that select another etcd. Throws CLUSTER_RUNNING, and as `usable` for the data. */
  changeTo(
    etcd: ClusterRecord['etcd'],
  ): ReturnType<typeof withEtcd> & Pick<ClusterRecord, 'etcdChangedAt' | 'rolling'> {
    const { nodes, record } = this.#cluster;
    if (nodes.some(({ lives }) => lives)) throw new Failure('CLUSTER_RUNNING', { name: record().name });
    this.#refuse(etcd.version);
    return {
      ...withEtcd(record(), etcd, this.#written),
      etcdChangedAt: new Date().toISOString(),
      rolling: undefined,
    };
  }

  /** These nodes by the etcd that they have. */
  of(nodes: readonly LocalNode[]): ReadonlyMap<ClusterRecord['etcd'], readonly LocalNode[]> {
    const record = this.#cluster.record();
    const groups = new Map<ClusterRecord['etcd'], LocalNode[]>();
    for (const node of nodes) {
      const { etcd } = recordFor(record, node.name);
      groups.set(etcd, [...(groups.get(etcd) ?? []), node]);
    }
    return groups;
  }

  /** Gives a node without a process one of the two etcds of a rolling change. Its start saves that. */
  give(node: string, etcd: ClusterRecord['etcd']): void {
    const { rolling } = this.#cluster.record();
    if (!rolling) return;
    const others = rolling.nodes.filter((name) => name !== node);
    this.#cluster.note({
      rolling: { ...rolling, nodes: isSameEtcd(etcd, rolling.etcd) ? [...others, node] : others },
    });
  }

  /** The etcd that is at the selected path now. Throws as `ownEtcd` and `asChosen`. */
  async find(): Promise<ClusterRecord['etcd']> {
    const { record, resolve } = this.#cluster;
    return asChosen(await ownEtcd(record().etcd, resolve), record().etcd.version);
  }

  /**
   * As `find`, and throws ETCD_DOWNGRADE, ETCD_STEPWISE, ETCD_UPDATE_TOO_EARLY or ETCD_UPDATE_UNFINISHED when that etcd cannot read the
   * data. Throws FLAG_REFUSED when it must not start with the cluster's flags.
   */
  async usable(chosen = this.#cluster.record().etcd): Promise<ClusterRecord['etcd']> {
    const { record, resolve } = this.#cluster;
    refuseOwnFlags(record().tuning);
    const etcd = await ownEtcd(chosen, resolve);
    // These reasons come first, because confirming the etcd would not help.
    this.#refuse(etcd.version);
    return asChosen(etcd, chosen.version);
  }

  /** Throws COPY_OTHER_VERSION, and as `usable`, when a node could not start with the data in `folder` in place of its own. */
  async refuseCopy(node: string, folder: string): Promise<void> {
    const written = minorIn(databaseOf(folder));
    // The copy of a single node replaces all data, so the present data does not count.
    const isAllData = written !== null && this.#cluster.nodes.length === 1;
    const { version } = await (isAllData
      ? this.find()
      : this.usable(recordFor(this.#cluster.record(), node).etcd));
    const { kind } = updateOf(written, version);
    if (written !== null && (kind === 'older' || kind === 'stepwise'))
      throw new Failure('COPY_OTHER_VERSION', { node, version, written });
  }

  /** Called before a start. Throws as `usable`. */
  async check(chosen: ClusterRecord['etcd']): Promise<void> {
    const { note, record } = this.#cluster;
    const etcd = await this.usable(chosen);
    const { rolling, etcd: own } = record();
    // The system may have put another patch version at the selected path.
    if (isSameEtcd(etcd, own)) note(withOther(record(), etcd, this.#written));
    else if (rolling) note({ rolling: { ...rolling, etcd } });
  }

  /** Called with the statuses of the serving members. Returns whether the record changed. */
  served(statuses: readonly MemberStatus[]): boolean {
    const hasFinished = this.#finishRolling();
    return this.#noteDataVersion(statuses) || hasFinished;
  }

  /** Once all nodes serve with the new etcd, it takes the data to its version, so there is no way back to keep open. */
  #finishRolling(): boolean {
    const { nodes, note, record } = this.#cluster;
    const { rolling } = record();
    const hasMoved = ({ name, serves }: LocalNode) => serves && rolling?.nodes.includes(name);
    if (!rolling || !withoutRemoved(nodes).every(hasMoved)) return false;
    const { etcd, tuning } = recordWith(record(), rolling.etcd);
    note({ etcd, tuning, rolling: undefined, before: undefined, etcdChangedAt: new Date().toISOString() });
    return true;
  }

  #noteDataVersion(statuses: readonly MemberStatus[]): boolean {
    const record = this.#cluster.record();
    // Without a status, the version of the nodes is known only after a change, for which all of them were stopped.
    if (statuses.length === 0 && record.before === undefined) return false;
    const dataVersion = servedVersion(record, statuses);
    const before = dataVersion === record.etcd.version ? undefined : record.before;
    if (dataVersion === record.dataVersion && before === record.before) return false;
    this.#cluster.note({ dataVersion, before });
    this.#written = dataVersion ?? this.#written;
    return true;
  }

  #refuse(version: string): void {
    this.lookAtData();
    const [{ nodes }, written] = [this.#cluster, this.#written];
    refuseFor(written, version);
    if (written === null || compareMinors(version, written) <= 0) return;
    for (const { dataFolder } of withoutRemoved(nodes).filter(({ lives }) => !lives)) {
      // See `saveIndex`. A single node that was restored may still list the snapshot's members.
      if (nodes.length > 1 && compareMinors(written, '3.5') < 0 && hasUnsavedMembers(databaseOf(dataFolder)))
        throw new Failure('ETCD_UPDATE_TOO_EARLY', { version, written });
      // A node that skips a version can end up with other members than the rest.
      const older = minorIn(databaseOf(dataFolder));
      if (older !== null && updateOf(older, version).kind === 'stepwise')
        throw new Failure('ETCD_UPDATE_UNFINISHED', { version, written, older });
    }
  }
}
