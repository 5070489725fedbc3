import { type ClusterSecurity, hasTls } from '@shared/contract/local-security';
import { nodeFlags } from '@shared/local/node-flags';
import type { ClusterRecord, NodeRecord } from '../record/record';
import { CERTIFICATE_FLAG } from './peer-tls';

/** n1 to nN. */
export function nodeName(index: number): string {
  return `n${index + 1}`;
}

/** The address where a node serves clients. */
export function clientUrl(node: NodeRecord, security: ClusterSecurity): string {
  return `${hasTls(security) ? 'https' : 'http'}://127.0.0.1:${node.clientPort}`;
}

/** The address where the other nodes reach a node. */
export function peerUrl(node: NodeRecord): string {
  return `http://127.0.0.1:${node.peerPort}`;
}

/** The port of such an address at the end of a text; null for any other address. */
export function portIn(url: string): number | null {
  const digits = /https?:\/\/127\.0\.0\.1:(\d+)$/.exec(url)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** The URLs at which a node's etcd itself listens. The relay forwards the node's ports to them. */
export interface Listening {
  readonly client: string;
  readonly peer: string;
}

export function hasPeerTls({ peer }: Listening): boolean {
  return peer.startsWith('https:');
}

/** How a node starts this time. */
export interface NodeStart {
  /** Absolute: together with `--name` it identifies a living node after a crash of the app. */
  readonly dataFolder: string;
  readonly listening: Listening;
  /**
   * The members of a running cluster that the node joins, as `--initial-cluster`; null for one that has its data, or that begins
   * together with the others.
   */
  readonly joins: string | null;
  /** Whether it forgets all other members, and goes on as the only one. */
  readonly alone: boolean;
  /** Whether it takes Raft snapshots throughout this run. One would do, but etcd has no call for that. */
  readonly snapshots: boolean;
  /** The flags that name its certificates; none when omitted. */
  readonly tlsFlags?: readonly string[];
}

/** The arguments of a node's process. */
export function nodeArguments(
  cluster: ClusterRecord,
  node: NodeRecord,
  { dataFolder, listening, joins, alone, snapshots, tlsFlags = [] }: NodeStart,
): string[] {
  const { tuning } = cluster;
  const isAutoTls = hasPeerTls(listening);
  return nodeFlags({
    cluster: cluster.id,
    name: node.name,
    dataFolder,
    listening,
    advertised: { client: clientUrl(node, cluster.security), peer: peerUrl(node) },
    members: joins ?? cluster.nodes.map((each) => `${each.name}=${peerUrl(each)}`).join(','),
    state: joins === null ? 'new' : 'existing',
    more: [...tlsFlags, ...(isAutoTls ? ['--peer-auto-tls'] : []), ...(alone ? ['--force-new-cluster'] : [])],
    tuning: {
      ...tuning,
      snapshotCount: snapshots ? 1 : tuning.snapshotCount,
      extraFlags: tuning.extraFlags.filter((flag) => !isAutoTls || !CERTIFICATE_FLAG.test(flag)),
    },
  });
}

/**
 * The environment of a node: ours without Electron's variables and etcd's own, each of which would act as a flag.
 * etcd 3.4 runs on arm64 only when a variable confirms it.
 */
export function nodeEnvironment(
  own: NodeJS.ProcessEnv,
  version: string,
  arch: string = process.arch,
): NodeJS.ProcessEnv {
  const clean = Object.fromEntries(
    Object.entries(own).filter(([name]) => !/^(ETCD(CTL)?|ELECTRON)_/i.test(name)),
  );
  return version.startsWith('3.4.') && arch === 'arm64'
    ? { ...clean, ETCD_UNSUPPORTED_ARCH: 'arm64' }
    : clean;
}
