import * as v from 'valibot';
import { archiveReason, binaryReason, downloadReason, hostActions, packageReason } from './reasons';

/** The failures of local clusters and of the etcd programs that they run. See `failures.ts`. */
export const localFailures = {
  /** The node has no process to act on. */
  NODE_NOT_RUNNING: v.object({ node: v.string() }),
  /** This system cannot refuse the writes of one process. */
  DISK_FAULT_IMPOSSIBLE: v.object({}),
  /** The system did not end the node's process, which still lives. */
  NODE_NOT_ENDED: v.object({ node: v.string(), pid: v.number() }),
  /** Another process has the node's data folder open. */
  NODE_DATA_IN_USE: v.object({ node: v.string(), path: v.string(), pid: v.number() }),
  /** A node of the same cluster runs from another folder. */
  CLUSTER_COPY_RUNS: v.object({ pid: v.number() }),
  /** The node's data folder has the data of another node of its cluster, which was copied there. */
  NODE_DATA_OF_OTHER: v.object({ node: v.string(), other: v.string(), path: v.string() }),
  /** The node's data folder has the data of a member of another cluster. */
  NODE_DATA_OF_OTHER_CLUSTER: v.object({ node: v.string(), path: v.string() }),
  /** The data of the two nodes belongs to different clusters, for example after each was restored on its own. */
  NODE_DATA_MIXED: v.object({ node: v.string(), other: v.string() }),
  /**
   * The node has run before, and its data is gone: the folder `path` is not there. `others` says how
   * many nodes of the cluster have theirs: none, fewer than a quorum, or a quorum.
   */
  NODE_DATA_GONE: v.object({
    node: v.string(),
    path: v.string(),
    others: v.picklist(['none', 'few', 'quorum']),
  }),
  /** The node was added while the others ran, and has not joined them yet: a running member has to take it in. */
  NODE_NOT_JOINED: v.object({ node: v.string() }),
  /** The node did not come back from its restart, so the nodes after it were left as they are. */
  RESTARTS_HALTED: v.object({ node: v.string() }),
  /** The members were asked to add the node, or to remove it, and did not answer. They may still do it. */
  JOIN_UNCONFIRMED: v.object({ node: v.string() }),
  REMOVAL_UNCONFIRMED: v.object({ node: v.string() }),
  /** The members do not know the node's new ports yet, so no other node may get new ones. */
  NODE_STILL_MOVING: v.object({ node: v.string() }),
  /** Another node of the cluster had that peer port before. */
  PEER_PORT_USED_BEFORE: v.object({ port: v.number(), node: v.string() }),
  /** The cluster has authentication on, where only root may change its members, and Quorate is not signed in as root. */
  MEMBERS_NEED_USER: v.object({ endpoint: v.string() }),
  /** The cluster has a quorum, so a recovery could only lose writes. */
  RECOVERY_NOT_NEEDED: v.object({}),
  /** The node is still to join the others, and gets its data from them. */
  NODE_NO_DATA_YET: v.object({ node: v.string() }),
  /** The first node of a recovery or a restore did not serve, so all nodes have their old data back. */
  RECOVERY_UNDONE: v.object({ node: v.string() }),
  /** A recovery or a restore is done, and its first node serves. Authentication keeps the other nodes from joining it. */
  RECOVERED_ALONE: v.object({ node: v.string() }),
  /** A recovery or a restore is done, but a node could not join, for example because the first node died. */
  RECOVERED_IN_PART: v.object({ node: v.string() }),
  /** A recovery or a restore is done, and the user stopped the cluster while the other nodes joined. */
  RECOVERY_STOPPED: v.object({ node: v.string() }),
  /** The node stays a learner, and would take the last place that `voter` needs in order to join. */
  VOTER_JOINS_FIRST: v.object({ node: v.string(), voter: v.string() }),
  /** The flags allow fewer learners than the cluster has had or needs, so etcd would not start, or no node could join. */
  LEARNER_LIMIT_TOO_LOW: v.object({ learners: v.number() }),
  /** All other nodes are learners, so this one cannot leave. */
  ONLY_VOTER: v.object({ node: v.string() }),
  /** The data of all other voters is gone from their disks. */
  LAST_COPY: v.object({ node: v.string() }),
  /** Without the node, `left` voting members would be up, and `needed` have to be. */
  QUORUM_NEEDS_NODE: v.object({ node: v.string(), left: v.number(), needed: v.number() }),
  /** The system cannot do this (pausing a process on Windows). */
  UNSUPPORTED_HERE: v.object({ action: hostActions, platform: v.string() }),
  /** etcd refuses an election timeout under five heartbeats, and so does the app. Milliseconds. */
  ELECTION_TIMEOUT_TOO_SHORT: v.object({
    heartbeatMs: v.number(),
    electionMs: v.number(),
    minimumMs: v.number(),
  }),
  /** An extra flag is set by the app itself, or is not a flag. */
  FLAG_REFUSED: v.object({
    flag: v.string(),
    reason: v.picklist(['set-by-app', 'not-a-flag', 'hides-raft', 'one-port']),
  }),
  /** A port is in use. `by` names our cluster that has it; null when none does. */
  PORT_TAKEN: v.object({ port: v.number(), by: v.nullable(v.string()) }),
  /**
   * A port of an existing node is in use. `by` names another cluster of ours that has it; null when none does.
   * `pid` is the process that listens on it; null when that is not visible.
   */
  NODE_PORT_TAKEN: v.object({
    node: v.string(),
    port: v.number(),
    by: v.nullable(v.string()),
    pid: v.nullable(v.number()),
  }),
  /** No sequence of free ports was found from that port on. */
  NO_FREE_PORTS: v.object({ first: v.number(), count: v.number() }),
  /** There is no etcd binary at all, or none of the version that the cluster wants. */
  ETCD_MISSING: v.object({ version: v.nullable(v.string()) }),
  /** The binary that a cluster runs with is gone. */
  ETCD_GONE: v.object({ version: v.string(), path: v.string() }),
  /** Another minor version is at the path of the etcd that the user chose, as after an update of the system. */
  ETCD_REPLACED: v.object({ version: v.string(), chosen: v.string(), path: v.string() }),
  /** The cluster's data was written by a newer minor version (`written`) than the one that should read it. */
  ETCD_DOWNGRADE: v.object({ version: v.string(), written: v.string() }),
  /**
   * The cluster's data was written by `written`, and etcd updates data one minor version at a time. `first` are the
   * versions to run before, each or a later patch of it.
   */
  ETCD_STEPWISE: v.object({ version: v.string(), written: v.string(), first: v.array(v.string()) }),
  /** The cluster ran with `written`, but a node's data is still that of `older`, so it would skip a version. */
  ETCD_UPDATE_UNFINISHED: v.object({ version: v.string(), written: v.string(), older: v.string() }),
  /** A node of etcd 3.4 has saved no write yet, so a newer etcd would mark the other members as removed. */
  ETCD_UPDATE_TOO_EARLY: v.object({ version: v.string(), written: v.string() }),
  /** etcd has no downgrade from the version `from` to `to`. */
  ETCD_NO_DOWNGRADE: v.object({ from: v.string(), to: v.string() }),
  /** A rolling change of the cluster's etcd has neither finished nor been taken back. */
  ETCD_CHANGE_UNFINISHED: v.object({ name: v.string(), from: v.string(), to: v.string() }),
  /** The node does not serve, so a rolling change restarts no other. */
  ETCD_CHANGE_NEEDS_NODE: v.object({ node: v.string() }),
  /** The node did not come up with etcd `version`. `isBack`: it serves with `before` again. `detail` is etcd's own text, or ''. */
  ETCD_CHANGE_HALTED: v.object({
    node: v.string(),
    version: v.string(),
    before: v.string(),
    isBack: v.boolean(),
    detail: v.string(),
  }),
  /** The user cancelled the backup that was to precede a rolling change, which therefore did not begin. */
  ETCD_CHANGE_NOT_BACKED_UP: v.object({}),
  /** A downgrade to `version` is enabled, but not all members have converted their data. */
  DOWNGRADE_STALLED: v.object({ version: v.string() }),
  /** A restore or recovery of that cluster has not finished, and may still put the kept data back. */
  KEPT_DATA_NEEDED: v.object({ name: v.string() }),
  /** The copy of a node's data was written by the minor version `written`; the cluster's etcd `version` cannot start with it. */
  COPY_OTHER_VERSION: v.object({ node: v.string(), version: v.string(), written: v.string() }),
  /** An earlier release started that node, so no links can be disturbed until it restarts. */
  NODE_UNPROTECTED: v.object({ node: v.string() }),
  /** The relay that was to hold the ports of that node did not start; `detail` is the system's reason. */
  RELAY_FAILED: v.object({ node: v.string(), detail: v.string() }),
  /** A node of the cluster has a process, and the action needs all to be stopped. */
  CLUSTER_RUNNING: v.object({ name: v.string() }),
  /** The folder of a cluster was removed or renamed while the app runs. */
  CLUSTER_FOLDER_GONE: v.object({ path: v.string() }),
  /** The binary exists but cannot be used: it does not run, is for another architecture, or prints no version. */
  ETCD_UNUSABLE: v.object({ path: v.string(), reason: binaryReason }),
  /** The file is no snapshot of etcd's data, or is damaged; `reason` is how etcd's own tool ended, null when it was not asked. */
  SNAPSHOT_UNUSABLE: v.object({ path: v.string(), reason: v.nullable(binaryReason) }),
  /** The etcdutl, or before 3.6 the etcdctl, beside the cluster's etcd of that `version`. */
  RESTORE_TOOL_UNUSABLE: v.object({ path: v.string(), version: v.string(), reason: binaryReason }),
  /** The file is no longer the one that the user confirmed. */
  SNAPSHOT_CHANGED: v.object({ path: v.string() }),
  /** The disk of the cluster's `folder` has no room for the nodes' new databases. */
  SNAPSHOT_NEEDS_ROOM: v.object({
    path: v.string(),
    folder: v.string(),
    neededMiB: v.number(),
    freeMiB: v.number(),
  }),
  /** The file is from a newer etcd than the cluster's `version`, or from one that is more than a minor version older. */
  SNAPSHOT_OF_OTHER_VERSION: v.object({ path: v.string(), written: v.string(), version: v.string() }),
  /** An etcd still writes to the file. */
  SNAPSHOT_IN_USE: v.object({ path: v.string(), pid: v.number() }),
  /** The binary is older than the oldest supported version. */
  ETCD_TOO_OLD: v.object({ version: v.string(), minimum: v.string() }),
  /** The named clusters use that version of etcd. */
  ETCD_IN_USE: v.object({ version: v.string(), clusters: v.array(v.string()) }),
  /** The client is no longer known, or its process could not be found. */
  /** The relay holds no client ports on Windows, so a drill would see nothing of the user's program. */
  DRILL_SEES_NO_CLIENTS: v.object({}),
  CLIENT_GONE: v.object({}),
  /** Not a version like 3.6.14. */
  VERSION_INVALID: v.object({ version: v.string() }),
  /** The release, or its archive for this system, does not exist. */
  RELEASE_NOT_FOUND: v.object({ version: v.string(), archive: v.string(), url: v.string() }),
  /** The download failed or broke off. */
  DOWNLOAD_FAILED: v.object({ url: v.string(), reason: downloadReason }),
  /** The archive does not match its publisher's SHA-256. Nothing of it was run or kept. */
  CHECKSUM_MISMATCH: v.object({ archive: v.string(), expected: v.string(), actual: v.string() }),
  /** The archive's checksum could not be obtained, so the archive was not accepted. */
  CHECKSUM_UNKNOWN: v.object({ archive: v.string() }),
  /** The archive cannot be read, or contains no etcd. */
  ARCHIVE_UNUSABLE: v.object({ archive: v.string(), reason: archiveReason }),
  /** The binary in the archive is for another system or processor. */
  WRONG_ARCHITECTURE: v.object({ path: v.string(), found: v.string(), wanted: v.string() }),
  /** Debian's package could not be installed. */
  PACKAGE_FAILED: v.object({ command: v.string(), reason: packageReason }),
} as const;
