import type { ConnectionAccess, KubernetesKind } from './connections';

/** What a connection with a preset starts with. Each kind serves etcd and its metrics on the loopback address of a control plane node. */
export const PRESET_START: {
  readonly endpoint: string;
  readonly metricsUrl: string;
  readonly access: ConnectionAccess;
} = {
  endpoint: 'https://127.0.0.1:2379',
  metricsUrl: 'http://127.0.0.1:2381',
  access: 'read-only',
};

interface PresetFiles {
  readonly folder: string;
  /** The CA's certificate, a client certificate, and its key. Never the CA's key. */
  readonly names: readonly [string, string, string];
}

const ofRancher = (kind: string): PresetFiles => ({
  folder: `/var/lib/rancher/${kind}/server/tls/etcd`,
  names: ['server-ca.crt', 'client.crt', 'client.key'],
});

/** Where each kind of Kubernetes keeps the certificates for etcd's clients. */
export const presetFiles: Readonly<Record<KubernetesKind, PresetFiles>> = {
  kubeadm: {
    folder: '/etc/kubernetes/pki/etcd',
    names: ['ca.crt', 'healthcheck-client.crt', 'healthcheck-client.key'],
  },
  k3s: ofRancher('k3s'),
  rke2: ofRancher('rke2'),
};

/** The one command that a preset runs with sudo. Unlike `cat`, `tail` marks where each file begins. */
export function presetCommand(kind: KubernetesKind): string {
  const { folder, names } = presetFiles[kind];
  return `tail -n +1 ${names.map((name) => `${folder}/${name}`).join(' ')}`;
}
