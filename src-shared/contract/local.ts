import * as v from 'valibot';
import { live, procedure } from './base/procedures';
import { tlsOptions } from './connections';
import { lastingFault, linkFault, strandedBy } from './links';
import { clusterSecurity } from './local-security';
import { DEFAULT_QUOTA } from './members';
import { at, type ClusterNode, clusterNode, pid, voterNodes, withoutRemoved } from './nodes';

/** The most nodes in a cluster; etcd advises seven. */
export const MAX_NODES = 9;
/** The longest name of a cluster, in characters. */
export const MAX_NAME_LENGTH = 60;
/** The most extra flags of a cluster; etcd 3.6 has about 90. */
export const MAX_FLAGS = 100;

/** `--name=value`. */
export const extraFlag = v.pipe(v.string(), v.maxLength(4096));

/** The limits are etcd's own; see `etcd --help`. */
export const clusterTuning = v.object({
  heartbeatMs: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(10_000)),
  electionMs: v.pipe(v.number(), v.integer(), v.minValue(5), v.maxValue(50_000)),
  /** Bytes; 0 for etcd's default, 2 GiB. */
  quotaBytes: v.pipe(v.number(), v.integer(), v.minValue(0)),
  /** Committed transactions between snapshots to disk; null for the version's own default. */
  snapshotCount: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1))),
  /** Hours or revisions, depending on the mode; null for off. */
  autoCompaction: v.nullable(
    v.object({
      mode: v.picklist(['periodic', 'revision']),
      retention: v.pipe(v.string(), v.regex(/^\d+[hms]?$/)),
    }),
  ),
  /** Additional flags, each as `--name=value`. */
  extraFlags: v.pipe(v.array(extraFlag), v.maxLength(MAX_FLAGS)),
});
export type ClusterTuning = v.InferOutput<typeof clusterTuning>;

/** etcd's own defaults. */
export const defaultTuning: ClusterTuning = {
  heartbeatMs: 100,
  electionMs: 1000,
  quotaBytes: 0,
  snapshotCount: null,
  autoCompaction: null,
  extraFlags: [],
};

/** The quota that a tuning gives. Bytes. */
export function quotaOf({ quotaBytes }: ClusterTuning): number {
  return quotaBytes || DEFAULT_QUOTA;
}

export const cluster = v.object({
  id: v.string(),
  name: v.string(),
  createdAt: at,
  /** The version of its etcd. */
  version: v.string(),
  etcdPath: v.string(),
  /** The version that wrote its data, or only its minor version, such as `3.5`; null when there is no data. */
  dataVersion: v.nullable(v.string()),
  /** What it last ran well with, while another etcd is selected that has not served yet; null when there is no way back. */
  etcdBefore: v.nullable(v.object({ version: v.string(), path: v.string() })),
  /** An unfinished change to another etcd, and the nodes that have that one. The others have the cluster's own. */
  rolling: v.optional(v.object({ version: v.string(), path: v.string(), nodes: v.array(v.string()) })),
  /** When the user last changed its etcd. A node that ended earlier did not run the present one. */
  etcdChangedAt: v.optional(at),
  /** Whether a restore or recovery did not finish and was undone, and no node has started since. */
  recoveryUndone: v.boolean(),
  tuning: clusterTuning,
  /** Whether its nodes keep running when the app closes. */
  keepRunning: v.boolean(),
  /** Whether other users of the machine may connect. Only Linux can keep them out. */
  isShared: v.boolean(),
  security: clusterSecurity,
  /** The files that a client needs; null without TLS. */
  tls: v.nullable(tlsOptions),
  /** The user that Quorate signs in as; null when it has none, or the members have refused its password. */
  user: v.nullable(v.string()),
  /** Set until authentication is on in a cluster with a password, which is as soon as its members serve. */
  awaitsAuth: v.optional(v.literal(true)),
  /** The title of the drill that made it, if the app was killed before it could delete it. */
  leftByDrill: v.optional(v.string()),
  folder: v.string(),
  /** Whether its folder was removed or renamed while the app ran. */
  isFolderGone: v.optional(v.boolean()),
  nodes: v.array(clusterNode),
  /** The action under way on the whole cluster, or null. */
  busy: v.nullable(v.picklist(['starting', 'stopping', 'deleting', 'upgrading'])),
  /** How the links between its nodes are disturbed, the oldest first. */
  faults: v.array(lastingFault),
  /** When it was last started from rest. Elections before that belong to an earlier run. */
  runningSince: at,
});
export type Cluster = v.InferOutput<typeof cluster>;

/** Why a cluster's record (`cluster.json` in its folder) cannot be used. */
export const recordProblem = v.variant('kind', [
  /** A newer version of the app wrote it, in format `version`; this one reads formats up to `known`. */
  v.object({ kind: v.literal('newer'), version: v.number(), known: v.number() }),
  /** `field` is the path of the wrong field, '' when the whole file is wrong; `detail` is the parser's own text. */
  v.object({ kind: v.literal('damaged'), field: v.string(), detail: v.string() }),
  /** It is the record of another cluster, with that ID. */
  v.object({ kind: v.literal('other-cluster'), cluster: v.string() }),
  /** It is older than the data or the process of that node, as a record from a backup is. */
  v.object({ kind: v.literal('outdated'), node: v.string() }),
  v.object({ kind: v.literal('missing') }),
  /** The whole folder was removed while its nodes ran. */
  v.object({ kind: v.literal('gone') }),
  /** Its folder is a link to `target`, which cannot be opened; `detail` is the system's own text. */
  v.object({ kind: v.literal('link'), target: v.string(), detail: v.string() }),
  /** `detail` is the system's own text. */
  v.object({ kind: v.literal('unread'), detail: v.string() }),
]);
export type RecordProblem = v.InferOutput<typeof recordProblem>;

/** A cluster whose record cannot be used; everything in its folder stays unchanged. */
export const unreadableState = v.object({
  folder: v.string(),
  problem: recordProblem,
  /** Its processes that run. */
  nodes: v.array(v.object({ name: v.string(), pid })),
  /** Whether they outlive the app. */
  keepRunning: v.exactOptional(v.literal(true)),
});
export type UnreadableState = v.InferOutput<typeof unreadableState>;

export const clustersState = v.object({
  clusters: v.array(cluster),
  unreadable: v.array(unreadableState),
});
export type ClustersState = v.InferOutput<typeof clustersState>;

export const clusterName = v.pipe(
  v.string(),
  v.trim(),
  v.minLength(1),
  v.maxLength(MAX_NAME_LENGTH),
  v.regex(/^[^\p{Cc}/\\]+$/u),
);

export const createCluster = v.object({
  name: clusterName,
  size: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_NODES)),
  /** Path of an installed etcd; null for the preferred one. */
  etcdPath: v.nullable(v.string()),
  tuning: clusterTuning,
  /** The first of 2 × size consecutive ports on 127.0.0.1; null to find free ones. */
  firstPort: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1024), v.maxValue(65_535))),
  /** `none` when omitted. */
  security: v.optional(clusterSecurity),
});
export type CreateCluster = v.InferOutput<typeof createCluster>;

/** A folder of a cluster that is a link, and where it leads. */
export const linkedFolder = v.object({ folder: v.string(), target: v.string() });
export type LinkedFolder = v.InferOutput<typeof linkedFolder>;

/** What a snapshot of etcd's data holds. */
export const snapshotFile = v.object({
  /** Changes when the file is replaced, or written other than through a memory mapping. */
  fingerprint: v.string(),
  revision: v.string(),
  /** The database's size, which etcd compares with its quota. The file may be larger. Bytes. */
  size: v.number(),
  /** How many keys there are at that revision; null when there were too many to count. */
  keys: v.nullable(v.number()),
  /** The minor version of etcd that wrote it, such as `3.5`; null when it does not say. */
  etcd: v.nullable(v.string()),
  /** Whether a restore raises the revisions above all that clients have seen; otherwise they go back to `revision`. */
  raises: v.boolean(),
  /** Whether it ends with a checksum, which matches. A node's own database has none. */
  hasChecksum: v.boolean(),
  /** Whether authentication is on in it. Then the other nodes join only with the password that root has in it. */
  hasAuth: v.boolean(),
  /** Whether an alarm is raised in it. A restore keeps the alarm. */
  hasAlarm: v.boolean(),
  /** Whether it has a downgrade enabled to an older etcd than the cluster's. Then no other node can join. */
  isDowngrading: v.boolean(),
});
export type SnapshotFile = v.InferOutput<typeof snapshotFile>;

/** The database in a data folder of a node, which a cluster can be restored from. */
const nodeDatabase = v.object({
  node: v.string(),
  /** `data`, `data-copy`, or the name of a folder that a restore or a recovery has kept. */
  folder: v.string(),
  file: v.string(),
  /** The last Raft entry that it has saved; null when it does not say. */
  index: v.nullable(v.string()),
  /** What etcd compares with its quota, which is often less than the file's size. Bytes; null when it cannot be read. */
  size: v.nullable(v.number()),
  /** ISO 8601. */
  writtenAt: v.string(),
});
export type NodeDatabase = v.InferOutput<typeof nodeDatabase>;

/** The former data of a node, which a restore or a recovery has kept. */
const keptFolder = v.object({
  node: v.string(),
  /** Its name: `data-TIME`, or `data-TIME-undone` for the new data of a restore that was taken back. */
  folder: v.string(),
  path: v.string(),
  /** Bytes. */
  size: v.number(),
  keptAt: at,
});
export type KeptFolder = v.InferOutput<typeof keptFolder>;

/** How far a node has come, by its data on disk. */
const savedEntry = v.object({
  node: v.string(),
  /** The last Raft entry that a recovery from it keeps: `applied`, or a later one that its log says is committed. */
  index: v.string(),
  /** The last Raft entry that its database has saved. etcd 3.4 counts only writes. */
  applied: v.string(),
  /** The last revision that its database has saved; null when it cannot be read. */
  revision: v.nullable(v.string()),
  /** In hex; null when its log does not say. */
  clusterId: v.nullable(v.string()),
});
export type SavedEntry = v.InferOutput<typeof savedEntry>;

const ofCluster = v.object({ cluster: v.string() });
const firstPort = v.pipe(v.number(), v.integer(), v.minValue(1024), v.maxValue(65_534));
const ofNode = v.object({ cluster: v.string(), node: v.string() });
const ofSnapshot = v.object({ cluster: v.string(), file: v.pipe(v.string(), v.minLength(1)) });
const ofEtcd = v.object({ cluster: v.string(), etcdPath: v.string(), version: v.string() });
const done = v.void();

export const local = {
  watch: live(v.object({}), clustersState),
  /** An unused name and free ports, for the form. */
  suggest: procedure
    .input(v.object({ size: v.number() }))
    .output(v.object({ name: v.string(), firstPort: v.nullable(v.number()) })),
  /** Creates a cluster and starts it; returns when its processes are spawned, not when they serve. */
  create: procedure.input(createCluster).output(v.object({ cluster: v.string() })),
  start: procedure.input(ofCluster).output(done),
  /** Reads the records again that could not be used; returns how many still cannot. */
  reload: procedure.output(v.object({ unreadable: v.number() })),
  /** As `stop`, for the processes of a cluster whose record cannot be used. */
  stopUnreadable: procedure.input(v.object({ folder: v.string() })).output(done),
  /** Sends SIGTERM to all nodes, and SIGKILL to the rest after 4 s. Returns when all have ended. Waits for actions under way, but not for joins. */
  stop: procedure.input(ofCluster).output(done),
  /** The folders of a cluster that are links: deleting it leaves what they lead to. */
  linkedFolders: procedure.input(ofCluster).output(v.array(linkedFolder)),
  /**
   * Stops a cluster and deletes its data. `typedName` must be its name. For a folder that is a symbolic link, deletes
   * only the link.
   */
  remove: procedure.input(v.object({ cluster: v.string(), typedName: v.string() })).output(done),
  rename: procedure.input(v.object({ cluster: v.string(), name: clusterName })).output(done),
  /** Creates and starts a cluster of the same shape, without the data. */
  duplicate: procedure
    .input(v.object({ cluster: v.string(), name: clusterName }))
    .output(v.object({ cluster: v.string() })),
  setKeepRunning: procedure.input(v.object({ cluster: v.string(), keep: v.boolean() })).output(done),
  /** Lets other users and containers connect at 127.0.0.1, or shuts them out and closes their connections. Restarts no node. */
  setShared: procedure.input(v.object({ cluster: v.string(), isShared: v.boolean() })).output(done),
  /**
   * Makes all of Quorate's calls to a cluster as that user, and saves the password in the cluster's folder. AUTH_FAILED when a
   * member refuses it. While authentication is off, any password is taken.
   */
  signIn: procedure
    .input(v.object({ cluster: v.string(), user: v.pipe(v.string(), v.minLength(1)), password: v.string() }))
    .output(done),
  /** As `signIn`, with what Quorate made for root: the password, or with mutual TLS the certificate. */
  signInAsRoot: procedure.input(ofCluster).output(done),
  /** The password of the cluster's `user`, for the user's own programs; null without a user. Call it only when the user asks for it. */
  password: procedure.input(ofCluster).output(v.object({ password: v.nullable(v.string()) })),
  /**
   * Selects another installed etcd; takes effect at the cluster's next start. Refused while a node has a process, for
   * an older minor version than the one that wrote the data, and for one that is more than one minor version newer.
   * Extra flags that its version does not know are renamed or removed. `version` is the one that the user saw at that path;
   * ETCD_REPLACED when another minor version is there now.
   */
  setEtcd: procedure.input(ofEtcd).output(done),
  /**
   * Starts a job that takes a running cluster to another etcd, one node at a time, after a backup if `backUp` is set. With either
   * etcd of an unfinished change, it finishes that or goes back. Refused as `rollingRefusal` says, and without a user.
   */
  rollEtcd: procedure
    .input(v.object({ ...ofEtcd.entries, backUp: v.boolean() }))
    .output(v.object({ job: v.string() })),
  /** Replaces the tuning of a stopped cluster, for its next start. Checks it as `create` does. BUSY, CLUSTER_RUNNING. */
  setTuning: procedure.input(v.object({ cluster: v.string(), tuning: clusterTuning })).output(done),
  /** Reads a stopped cluster's `dataVersion` again, because the user may have replaced its data with a backup. */
  lookAtData: procedure.input(ofCluster).output(done),
  startNode: procedure.input(ofNode).output(done),
  /** SIGTERM; SIGKILL after 4 s. A leader also gets etcd's request timeout, 7 s by default, so that it can hand over. */
  stopNode: procedure.input(ofNode).output(done),
  /** SIGKILL: simulates a crash. */
  killNode: procedure.input(ofNode).output(done),
  /** SIGSTOP: simulates a hung machine. */
  pauseNode: procedure.input(ofNode).output(done),
  /** SIGCONT. */
  resumeNode: procedure.input(ofNode).output(done),
  /** stopNode, then startNode. */
  restartNode: procedure.input(ofNode).output(done),
  /** Restarts each of these nodes once the one before serves. Skips those that were stopped or restarted meanwhile. */
  restartNodes: procedure.input(v.object({ cluster: v.string(), nodes: v.array(v.string()) })).output(done),
  /** Disturbs links until `heal`, or until no node runs, also while the app is closed. NODE_UNPROTECTED. */
  disturb: procedure
    .input(v.object({ cluster: v.string(), fault: linkFault }))
    .output(v.object({ id: v.string() })),
  /** Ends one fault; all of them for null. */
  heal: procedure.input(v.object({ cluster: v.string(), id: v.nullable(v.string()) })).output(done),
  /**
   * Adds a node and starts it. It joins as a learner, so that it costs no quorum while it catches up, and then gets a vote if
   * it is to have one. Takes up to 10 s where members have just started: etcd waits until they are connected.
   */
  addNode: procedure
    .input(v.object({ cluster: v.string(), votes: v.boolean() }))
    .output(v.object({ node: v.string() })),
  /** Removes a node from the members, ends it, and deletes its data. Refused where the others would have no quorum. */
  removeNode: procedure.input(ofNode).output(done),
  /** As `removeNode`, and then the node joins again without data. Returns once its process runs. */
  replaceNode: procedure.input(ofNode).output(done),
  /** Gives a learner a vote as soon as it has caught up with the leader. */
  promoteNode: procedure.input(ofNode).output(done),
  /** Makes the leader hand over to that node. */
  moveLeader: procedure.input(ofNode).output(done),
  /**
   * Gives a node two other ports, `port` for clients and the next one for the other nodes, and restarts it if it runs. Refused
   * for a port that is taken, for a user who is not root, and until the members know the new ports of another node. A learner is
   * replaced where `forgetsLearners` holds.
   */
  moveNode: procedure.input(v.object({ ...ofNode.entries, port: firstPort })).output(done),
  /** SIGKILL, and then deletes its data: simulates a disk that died. */
  loseData: procedure.input(ofNode).output(done),
  /** Copies its data as it is on the disk now. */
  keepCopy: procedure.input(ofNode).output(done),
  /** SIGKILL, and then starts it with that copy in place of its data: simulates a wrong restore. */
  useCopy: procedure.input(ofNode).output(done),
  /** Refuses every write of its process to a file, until it ends: simulates a failing disk. Only on Linux. */
  failDisk: procedure.input(ofNode).output(done),
  /**
   * Brings back a cluster that has lost its majority for good: stops all nodes; then this one begins a new cluster with its data,
   * and the others join it without theirs, which is kept in a folder beside it. Returns once they are members.
   */
  recoverFrom: procedure.input(ofNode).output(done),
  /** The databases of stopped nodes, then the ones that restores have kept, newest first. */
  databases: procedure.input(ofCluster).output(v.array(nodeDatabase)),
  /** The folders that restores and recoveries have kept, the newest first. */
  keptFolders: procedure.input(ofCluster).output(v.array(keptFolder)),
  /** Deletes one of them for good. BUSY during a restore or recovery, and KEPT_DATA_NEEDED until an interrupted one is undone. */
  deleteKept: procedure.input(v.object({ ...ofNode.entries, folder: v.string() })).output(done),
  /** Lists the nodes whose database can be read, running or not. Asks no member, so it needs neither a quorum nor a user. */
  savedEntries: procedure.input(ofCluster).output(v.array(savedEntry)),
  /** Reads a snapshot file, or the database `member/snap/db` of a data folder that no etcd has open. */
  lookAtSnapshot: procedure.input(ofSnapshot).output(snapshotFile),
  /**
   * Stops all nodes; then one begins a new cluster with the data of such a file, and the others join it. Each node's
   * previous data is kept in a folder beside the new data. Returns once they are members.
   */
  restore: procedure.input(v.object({ ...ofSnapshot.entries, fingerprint: v.string() })).output(done),
  /** Closes the connections between two nodes once; etcd connects again. Refused as `disturb`. */
  dropLink: procedure
    .input(v.object({ cluster: v.string(), between: v.tuple([v.string(), v.string()]) }))
    .output(done),
  /** Shows the folder of the node, or of the cluster (`node` null), in the system's file manager, if the host can. */
  openFolder: procedure.input(v.object({ cluster: v.string(), node: v.nullable(v.string()) })).output(done),
};

/** The running nodes that cut links keep from the leader; see `strandedBy`. */
export function strandedNodes({ faults, nodes }: Cluster, leader: string | null): ClusterNode[] {
  if (faults.length === 0) return [];
  const members = withoutRemoved(nodes);
  const names = members.map(({ name }) => name);
  const voters = voterNodes(nodes).map(({ name }) => name);
  const stranded = strandedBy(
    faults.map(({ fault }) => fault),
    { names, voters },
    leader,
  );
  return members.filter(({ name, state }) => stranded.includes(name) && 'pid' in state);
}
