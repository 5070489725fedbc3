import * as v from 'valibot';
import { lastingFault } from '@shared/contract/links';
import { clusterTuning, MAX_NAME_LENGTH, MAX_NODES } from '@shared/contract/local';
import { clusterSecurity } from '@shared/contract/local-security';
import { exit, trouble } from '@shared/contract/nodes';
import { isVersion, isVersionOrMinor } from '@shared/etcd/versions';
import { FileFormat } from '../../base/files/file-format';
import { tuningRefusal } from './tuning';

/** ISO 8601. */
const at = v.pipe(v.string(), v.isoTimestamp());

/**
 * The state of a node when the record was last written. If it says `running` and the next start finds no process,
 * the node ended while the app was not there.
 */
const nodeFate = v.variant('kind', [
  v.object({ kind: v.literal('stopped') }),
  v.object({
    kind: v.literal('running'),
    /** The user stops it, so its end is no surprise. */
    stopping: v.optional(v.literal(true)),
    /** It is paused only while its data is copied. */
    copying: v.optional(v.literal(true)),
  }),
  v.object({
    kind: v.literal('exited'),
    /** Missing in records of the first apps. */
    how: v.optional(exit),
    code: v.nullable(v.number()),
    at,
    reason: v.object({ trouble, detail: v.string() }),
  }),
  v.object({ kind: v.literal('crashed'), signal: v.string(), byUs: v.boolean(), at }),
]);
export type NodeFate = v.InferOutput<typeof nodeFate>;

const port = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535));

const nodeRecord = v.object({
  name: v.pipe(v.string(), v.regex(/^[a-z0-9-]{1,60}$/)),
  clientPort: port,
  peerPort: port,
  fate: nodeFate,
  /** Where in its log file the latest run begins, in bytes. */
  logOffset: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  /** The user has made the disk of its process fail. */
  diskFails: v.optional(v.literal(true)),
  /** Set from the stop of a restart until its start. The next app finds it only if this one was killed in between. */
  restarting: v.optional(v.literal(true)),
  /** When its process was paused; missing while it is not. */
  pausedSince: v.optional(at),
  /** The files that this process served with; see `DataPresence`. */
  opened: v.optional(
    v.object({
      pid: v.number(),
      member: v.number(),
      log: v.optional(v.object({ name: v.string(), inode: v.number() })),
    }),
  ),
  /** Set once its etcd has made data: it is not started without. Missing until then, and in older records. */
  hasData: v.optional(v.literal(true)),
  /**
   * It was added while the others ran: it joins them as a learner, and then gets a vote or stays one. Missing once it is what
   * it is to be.
   */
  joins: v.optional(v.picklist(['voter', 'learner'])),
  /** Set for a new member until it has served. etcd makes its files before it gets any keys. */
  awaitsData: v.optional(v.literal(true)),
  /** Set while its last answer was that of a learner: a node that is down cannot be asked. */
  isLearner: v.optional(v.literal(true)),
  /** Set once its member was removed outside Quorate, until it is added again. */
  isRemoved: v.optional(v.literal(true)),
  /** It got other ports, and the members still look for it at this peer port. Missing once they were told. */
  movedFrom: v.optional(port),
  /**
   * The peer ports that its member has left; no other node may get them. Once the member is removed, etcd 3.6 skips its moves when
   * it replays the log. It then sees two members at one address, and panics at every start (seen with 3.6.16).
   */
  formerPeerPorts: v.optional(v.array(port)),
  /** When the copy of its data was made that lies beside it; missing without one. */
  copiedAt: v.optional(at),
  /** The program that the process was seen to run when the binary is a script. */
  runs: v.optional(v.string()),
});
export type NodeRecord = v.InferOutput<typeof nodeRecord>;

/** As many as can be created, and no name or port twice: the app would start them all, and each would get in another's way. */
const nodeRecords = v.pipe(
  v.array(nodeRecord),
  v.minLength(1),
  v.maxLength(MAX_NODES),
  v.rawCheck(({ dataset, addIssue }) => {
    if (!dataset.typed) return;
    const { value: nodes } = dataset;
    const seen = new Set<string | number>();
    for (const [index, node] of nodes.entries()) {
      for (const key of ['name', 'clientPort', 'peerPort'] as const) {
        const value = node[key];
        if (!seen.has(value)) seen.add(value);
        else {
          addIssue({
            input: value,
            path: [
              { type: 'array', origin: 'value', input: nodes, key: index, value: node },
              { type: 'object', origin: 'value', input: { ...node }, key, value },
            ],
          });
        }
      }
    }
  }),
);

const version = v.pipe(v.string(), v.check(isVersion));
/** Any flags are read: the start refuses those that it must, and the user can then remove them. */
const { extraFlags } = clusterTuning.entries;
/** What etcd would take. */
const tuning = v.pipe(
  clusterTuning,
  v.rawCheck(({ dataset, addIssue }) => {
    const refusal = dataset.typed ? tuningRefusal(dataset.value) : null;
    if (!refusal) return;
    const path = refusal.path.map((key) => ({
      type: 'unknown' as const,
      origin: 'value' as const,
      input: dataset.value,
      key,
      value: undefined,
    }));
    const [first, ...rest] = path;
    if (first) addIssue({ message: refusal.failure.message, path: [first, ...rest] });
  }),
);

/** `executable` is the file that `path` resolved to at the last start; the system shows a process under that name. */
const selectedEtcd = v.object({ path: v.string(), version, executable: v.string() });

/** Also the name of the cluster's folder. */
export const CLUSTER_ID = /^[0-9a-f]+$/;

const recordV1 = v.object({
  id: v.pipe(v.string(), v.regex(CLUSTER_ID)),
  name: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_NAME_LENGTH)),
  createdAt: at,
  etcd: selectedEtcd,
  /** The version of the last etcd that served with the data, or the minor version to which etcd took the data back. */
  dataVersion: v.optional(v.pipe(v.string(), v.check(isVersionOrMinor))),
  /** The minor version that the data itself named when it was last read. Data that names a lower one is an older copy. */
  dataMinor: v.optional(v.pipe(v.string(), v.check(isVersionOrMinor))),
  /** The highest revision that a restore or a recovery began at. The next one must begin above it, even when all data is lost. */
  raisedTo: v.optional(v.pipe(v.string(), v.digits())),
  /** The most learners that it has had at a time. */
  learnersHad: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  /** What the cluster last ran well with, while another etcd is selected that has not served yet. */
  before: v.optional(v.object({ etcd: selectedEtcd, extraFlags })),
  /** When the user last changed its etcd. */
  etcdChangedAt: v.optional(v.pipe(v.string(), v.isoTimestamp())),
  tuning,
  keepRunning: v.boolean(),
  /** The drill that made it, until the user renames it or keeps it running. `isOver` is set when the next app finds it. */
  drill: v.optional(v.object({ title: v.string(), isOver: v.boolean() })),
  /**
   * While the cluster is brought back: since when the data of its nodes lies aside, in `data-ASIDE`. The next start of the app puts it
   * back. Missing otherwise.
   */
  aside: v.optional(v.pipe(v.string(), v.regex(/^\d{14}$/))),
  /** Set when that data was put back, until a node starts. */
  recoveryUndone: v.optional(v.boolean()),
  nodes: nodeRecords,
});

const recordV2 = v.object({
  ...recordV1.entries,
  /** Whether other users of the machine may connect. */
  isShared: v.optional(v.boolean()),
  /** The faults on its links, the oldest first. The relay keeps them up while no engine runs. */
  faults: v.optional(v.array(lastingFault)),
});

const recordV3 = v.object({
  ...recordV2.entries,
  security: clusterSecurity,
  /** Set until authentication is on, in a cluster with a password that is new or was restored. */
  awaitsAuth: v.optional(v.literal(true)),
});

const clusterRecord = v.object({
  ...recordV3.entries,
  /** An unfinished change to another etcd, and the nodes that have that one. It becomes `etcd` once all nodes serve with it. */
  rolling: v.optional(v.object({ etcd: selectedEtcd, nodes: v.array(v.string()) })),
});
/** The saved state of a cluster: `cluster.json` in its folder. */
export type ClusterRecord = v.InferOutput<typeof clusterRecord>;

/**
 * `cluster.json`. To change it, see `FileFormat`. Format 1 also noted where each node listened, which is now read from its
 * process. Its clusters are not shared and have no faults. Those of format 2 have no security. In format 3, all nodes
 * have the same etcd.
 */
export const recordFormat = FileFormat.first(recordV1)
  .next(recordV2, (old) => old)
  .next(recordV3, (old) => ({ ...old, security: 'none' as const }))
  .next(clusterRecord, (old) => old);
