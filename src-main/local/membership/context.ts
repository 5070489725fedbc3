import type { Log } from '../../base/log';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import type { MemberObserver } from '../../members/observer';
import type { ClusterLinks } from '../links/cluster-links';
import type { LocalNode } from '../node/node';
import type { NodeRecord } from '../record/record';

/** What a membership change needs from the cluster. */
export interface MembershipContext {
  readonly folder: string;
  /** Changes with `insert` and `drop`. */
  readonly nodes: readonly LocalNode[];
  readonly observer: () => MemberObserver;
  readonly links: Pick<ClusterLinks, 'faults'>;
  /** Adds a node to the cluster's record, unless that cannot be saved. */
  readonly insert: (record: NodeRecord) => Promise<LocalNode>;
  /** Takes a node that does not run out of the cluster's record. */
  readonly drop: (node: LocalNode) => Promise<void>;
  /** Writes the cluster's record. */
  readonly save: () => Promise<void>;
  readonly start: (node: LocalNode) => Promise<void>;
  /** Forgets what a node answered last. */
  readonly forgetAnswers: (node: LocalNode) => void;
  /** Stops a node and frees its ports. */
  readonly stop: (node: LocalNode) => Promise<void>;
  /** Throws for a node that could not start again if it ended now: it may still hold the last copy of its data. */
  readonly refuseLastCopy: (node: LocalNode) => Promise<unknown>;
  /** Throws when the cluster's etcd is gone or cannot read its data, so that no node could start. */
  readonly refuseUnusableEtcd: () => Promise<unknown>;
  /** The version of the cluster's etcd. A node that has just joined may not have told its own yet. */
  readonly etcdVersion: () => string;
  /** How many learners etcd allows at a time. */
  readonly maxLearners: () => number;
  /** Keeps other actions off a node. */
  readonly during: (
    node: string,
    action: 'joining' | 'leaving' | 'restarting',
    work: () => Promise<void>,
  ) => Promise<void>;
  /** The ports that our clusters reserve, this one's included. `more` count as this one's, too. */
  readonly reserved: (more: readonly number[]) => ReadonlyMap<number, string>;
  /** Called with the equivalent etcdctl command. */
  readonly did: (command: EtcdctlCommand) => void;
  readonly log: Log;
}
