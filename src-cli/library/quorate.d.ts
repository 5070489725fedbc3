/// <reference lib="esnext.disposable" />

/** Each of the first three replaces what the file says. */
export interface ClusterOptions {
  /** How many nodes, from 1 to 9. Default: the file's, or 3. */
  readonly nodes?: number | undefined;
  /** A version such as `'3.6'` or `'3.6.18'`, or the path of an etcd. A version that is missing is downloaded, and kept. */
  readonly etcd?: string | undefined;
  /** What the cluster asks of its clients. Default: the file's, or `'none'`. */
  readonly security?: 'none' | 'password' | 'tls' | 'mutual-tls' | undefined;
  /** The file that describes the cluster, or `false` for none. Default: `quorate.yaml`, if the current folder has one. */
  readonly file?: string | false | undefined;
}

/** The name of a node, such as `'n1'`, or its role. */
export type NodeTarget = 'leader' | 'follower' | (string & {});

/**
 * Real etcd processes on this machine. Each fault resolves when the cluster has taken it in: the nodes that can follow a
 * leader do so, or none leads where there is no quorum. Calls are carried out in the order in which they were made.
 */
export interface Cluster extends AsyncDisposable {
  /** The client URL of each node, such as `http://127.0.0.1:12051`, in the order of `nodes`. A node keeps its URL. */
  readonly endpoints: string[];
  /** The names of the nodes: `n1`, `n2` and so on. */
  readonly nodes: string[];
  /** `process.env` for a child process, with the cluster's variables, and with its etcdctl first on PATH. */
  readonly env: Record<string, string>;
  /** The paths of the PEM files that a client needs; null without TLS. Only mutual TLS has `cert` and `key`. */
  readonly tls: { readonly ca: string; readonly cert?: string; readonly key?: string } | null;
  /** Whom a client signs in as; null if the cluster asks for no password. */
  readonly user: { readonly name: string; readonly password: string } | null;

  /** The name of the leader, after an election that is under way; null without a quorum. */
  leader(): Promise<string | null>;
  /** Kills the leader with SIGKILL. Resolves to its name. */
  killLeader(): Promise<string>;
  /** Kills a node with SIGKILL. Resolves to its name. */
  kill(node: NodeTarget): Promise<string>;
  /** Starts a killed node again with its data, or without an argument all of them. */
  start(node?: NodeTarget): Promise<void>;
  /**
   * Cuts the links between groups of nodes; clients still reach every node. The nodes that are not named form one more group, so
   * `split(['leader'])` cuts the leader off. Without arguments, splits into halves. Resolves to the groups.
   */
  split(...groups: readonly (readonly NodeTarget[])[]): Promise<string[][]>;
  /** Ends every split. Starts no node. */
  heal(): Promise<void>;
  /** Kills the nodes and deletes their data. May be called again. The end of this process does the same. */
  stop(): Promise<void>;
}

/** What every function here rejects with. The message says what happened and what to do. */
export interface QuorateError extends Error {
  readonly name: 'QuorateError';
  /** Such as `'ETCD_MISSING'`, `'CLUSTER_FILE_INVALID'` or `'NO_NODE'`. */
  readonly code: string;
}

/** Starts a throwaway cluster on free ports. Resolves when all nodes serve, and the file's keys, users and roles are in place. */
export function startCluster(options?: ClusterOptions): Promise<Cluster>;
