import type { Cluster } from '@shared/contract/local';
import { hasTls } from '@shared/contract/local-security';
import { withoutRemoved } from '@shared/contract/nodes';
import { NODE_HOSTS, nodeFlags, type NodeSettings, tlsFlags } from '@shared/local/node-flags';
import { filled } from '../templates/fill';

type Node = Pick<Cluster['nodes'][number], 'name' | 'clientPort' | 'peerPort' | 'clientUrl' | 'isRemoved'>;

export type ExportedCluster = Pick<Cluster, 'id' | 'name' | 'version' | 'tuning' | 'security' | 'user'> & {
  readonly nodes: readonly Node[];
};

/** Where a node runs in an export. */
interface Place {
  readonly dataFolder: string;
  readonly tlsFolder: string;
  /** On the loopback address when omitted. */
  readonly network?: { readonly listening: NodeSettings['listening']; peerUrl(node: Node): string };
}

/** What all forms of an export say about a cluster. */
export class ExportPlan {
  /** For files, units and containers. The cluster's ID stands in for the letters of its name that are not ASCII. */
  readonly name: string;
  readonly nodes: readonly Node[];
  readonly hasTls: boolean;
  /** Also where the user has turned authentication on. */
  readonly hasPassword: boolean;

  constructor(readonly cluster: ExportedCluster) {
    const words = cluster.name.toLowerCase().match(/[a-z\d]+/g) ?? [];
    const isWhole = words.length > 0 && /^[ -~]+$/.test(cluster.name);
    this.name = ['etcd', ...words, ...(isWhole ? [] : [cluster.id])].join('-');
    this.nodes = withoutRemoved(cluster.nodes);
    this.hasTls = hasTls(cluster.security);
    this.hasPassword = cluster.security === 'password' || cluster.user !== null;
  }

  /** The values that all templates can use. */
  get values() {
    return {
      name: this.name,
      version: this.cluster.version,
      endpoints: this.nodes.map(({ clientUrl }) => clientUrl).join(','),
      tls: this.hasTls,
      mutual: this.cluster.security === 'mutual-tls',
      password: this.hasPassword,
    };
  }

  /** The flags that Quorate would give the node in that place. */
  flags(node: Node, { dataFolder, tlsFolder, network }: Place): string[] {
    const peerUrl = (each: Node) => network?.peerUrl(each) ?? `http://127.0.0.1:${each.peerPort}`;
    const advertised = { client: node.clientUrl, peer: peerUrl(node) };
    return nodeFlags({
      cluster: this.name,
      name: node.name,
      dataFolder,
      listening: network?.listening ?? advertised,
      advertised,
      members: this.nodes.map((each) => `${each.name}=${peerUrl(each)}`).join(','),
      state: 'new',
      more: tlsFlags(this.cluster.security, (file) => `${tlsFolder}/${file}`),
      tuning: this.cluster.tuning,
    });
  }

  /** The variables with which etcdctl trusts the cluster, and is trusted. */
  clientVariables(tlsFolder: string): Record<string, string> {
    const own = { ETCDCTL_CERT: `${tlsFolder}/client.crt`, ETCDCTL_KEY: `${tlsFolder}/client.key` };
    return { ...(this.hasTls && { ETCDCTL_CACERT: `${tlsFolder}/ca.crt` }), ...(this.values.mutual && own) };
  }

  /**
   * Two parts of a shell script. `prepare` asks for root's password and makes the certificates. `secure` turns authentication on,
   * once the nodes are started. `etcdctl` is the command that runs it, and `hosts` are more names for the nodes' certificate.
   */
  async steps(tlsFolder: string, etcdctl: string, hosts: readonly string[] = []) {
    const names = [...NODE_HOSTS, ...hosts].map((host) => `${/^[\d.]+$/.test(host) ? 'IP' : 'DNS'}:${host}`);
    const values = { ...this.values, tlsFolder, etcdctl, names: names.join(',') };
    const variables = Object.entries(this.clientVariables(tlsFolder)).map((each) => ` ${each.join('=')}`);
    return {
      prepare: (await filled('prepare.sh', values)).trimEnd(),
      secure: (await filled('secure.sh', { ...values, variables: variables.join('') })).trimEnd(),
    };
  }
}
