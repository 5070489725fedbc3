import type { Log } from '../../base/log';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import type { Launcher } from '../../base/programs/launcher';
import type { ProcessTable } from '../process/process-table';
import type { ClusterRecord } from '../record/record';

/** What a cluster needs from the app around it. */
export interface ClusterContext {
  readonly folder: string;
  readonly write: (record: ClusterRecord) => Promise<void>;
  /** The binary to start nodes with; throws NOT_FOUND, ETCD_UNUSABLE, ETCD_TOO_OLD, WRONG_ARCHITECTURE. */
  readonly resolve: (path: string) => Promise<ClusterRecord['etcd']>;
  /** The names of our other clusters, by the ports they reserve. */
  readonly reserved: () => ReadonlyMap<number, string>;
  /**
   * As `reserved`, but only of the clusters that have a process. Two clusters have the same ports when one was created while
   * the record of the other could not be read; they can then run in turns.
   */
  readonly inUse: () => ReadonlyMap<number, string>;
  readonly closing: () => boolean;
  /** Whether the app closes and leaves every cluster running, for another engine to adopt. */
  readonly leaving: () => boolean;
  /** Called with the etcdctl command for what was done to the members. */
  readonly did: (command: EtcdctlCommand) => void;
  readonly launcher: Launcher;
  readonly table: ProcessTable;
  readonly refreshMs: () => number;
  readonly log: Log;
}
