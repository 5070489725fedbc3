import * as v from 'valibot';
import { bytes } from './base/bytes';
import { count } from './base/numbers';
import { procedure } from './base/procedures';
import { yamlProblem } from './base/yaml-problem';
import { clusterName, createCluster } from './local';
import { clusterSecurity } from './local-security';
import { connectionSource } from './sources';

/** The size limit of a cluster file. Files that it imports have their own limits. */
export const MAX_CLUSTER_FILE_MIB = 2;
/** The file beside a saved cluster file that has its keys, when they are many. */
export const KEYS_FILE = 'quorate.keys.jsonl';

/** A file on the engine's machine, or its folder. `uploadedAs` names an upload, which has no folder to import from. */
const ofFile = v.object({ path: v.pipe(v.string(), v.minLength(1)), uploadedAs: v.optional(v.string()) });
export type ClusterFileRef = v.InferOutput<typeof ofFile>;

/** What a file describes, with the defaults for what it leaves out. */
const summary = v.object({
  /** The name of its folder when it gives none. */
  name: v.string(),
  nodes: count,
  /** A whole or minor version; null for the default etcd. */
  etcd: v.nullable(v.string()),
  security: clusterSecurity,
  hasAuth: v.boolean(),
  extraFlags: v.array(v.string()),
  /** How many keys the file itself holds. */
  keys: count,
  /** The files that it imports, as it names them. */
  imports: v.array(v.string()),
  users: v.array(v.string()),
  roles: v.array(v.string()),
  /** The environment variables that hold its passwords. */
  variables: v.array(v.string()),
});
export type ClusterFileSummary = v.InferOutput<typeof summary>;

/** A cluster that was built from a file. `changed`: the file or an import differs since. `half-built`: see CLUSTER_HALF_BUILT. */
const built = v.object({
  cluster: v.string(),
  name: v.string(),
  state: v.picklist(['current', 'changed', 'half-built']),
});
export type BuiltCluster = v.InferOutput<typeof built>;

/** `summary` is null when there are problems. `built` lists the oldest cluster first. */
const reading = v.object({
  path: v.string(),
  summary: v.nullable(summary),
  problems: v.array(yamlProblem),
  built: v.array(built),
});
export type ClusterFileReading = v.InferOutput<typeof reading>;

/** `env` has the variables that the file names. The other fields replace what the file says. */
const choices = {
  env: v.record(v.string(), v.optional(v.string())),
  name: v.optional(clusterName),
  nodes: v.optional(createCluster.entries.size),
  etcdPath: v.optional(v.string()),
  security: v.optional(clusterSecurity),
};

export const buildOrder = v.object({ path: v.nullable(ofFile.entries.path), ...choices });
export type BuildOrder = v.InferOutput<typeof buildOrder>;

const openOrder = v.object({ ...ofFile.entries, ...choices, replaces: v.optional(v.string()) });
export type OpenOrder = v.InferOutput<typeof openOrder>;

const saveOrder = v.object({
  cluster: v.string(),
  /** The keys that begin with `prefix`; null for no keys. Keys with a lease are left out unless `withLeased`. */
  keys: v.nullable(v.object({ prefix: bytes, withLeased: v.boolean() })),
});
export type SaveOrder = v.InferOutput<typeof saveOrder>;

/** A cluster as a file. */
const description = v.object({
  yaml: v.string(),
  /** False when the cluster does not serve, or Quorate's user may not list its users and roles. */
  hasAccounts: v.boolean(),
  /** Extra flags that a file may not set, and that are left out. */
  droppedFlags: v.array(v.string()),
  /** null without keys. If they are too many for the file, it imports `KEYS_FILE`, to which `source` has to be exported. */
  keys: v.nullable(v.object({ source: connectionSource, count, leased: count, isSeparate: v.boolean() })),
});
export type ClusterDescription = v.InferOutput<typeof description>;

const ofCluster = v.object({ cluster: v.string() });

/** Clusters that are described by a file, `quorate.yaml`. */
export const clusterFiles = {
  /** Checks a file, and that its imports exist. Fails for a file that cannot be read, or is no text. */
  read: procedure.input(ofFile).output(reading),
  /** The names of the clusters that were built from a file, the oldest first. Does not read the file. */
  clustersOf: procedure.input(v.object({ path: v.string() })).output(v.array(v.string())),
  /**
   * Builds a new cluster on free ports, from a file or from the defaults (`path` null). A name that is taken gets a number.
   * Returns when all nodes serve, and the keys, users and roles are in place. If it fails or is cancelled, it deletes the cluster.
   * CLUSTER_FILE_INVALID, CLUSTER_NOT_BUILT, ETCD_MISSING, and the failures of an import.
   */
  build: procedure.input(buildOrder).output(ofCluster),
  /**
   * As `build`, and the cluster remembers its file. Returns the cluster that the file already has, unless that is the one it
   * `replaces`, which is deleted once the file and its imports are checked. With a `name`, only the cluster of that name counts.
   * CLUSTER_HALF_BUILT, CLUSTER_HAS_CHECKPOINTS, CLUSTER_NOT_FROM_FILE.
   */
  open: procedure.input(openOrder).output(built),
  /** Describes a local cluster, without its passwords. Reads all of the keys that are asked for. */
  describe: procedure.input(saveOrder).output(description),
};
