/** What a text can say about a connection. */
export type Option =
  | 'endpoints'
  | 'user'
  | 'password'
  | 'ca'
  | 'certificate'
  | 'key'
  | 'skipVerify'
  /** Endpoints without a scheme speak TLS when this is false. */
  | 'insecureTransport'
  /** The domain whose DNS records name the endpoints. */
  | 'srv'
  /** Where a server listens; it says to others where with `endpoints`. */
  | 'listen'
  | 'clientCertAuth'
  | 'protocol';

/**
 * Who the setting was meant for: etcdctl, the API server of Kubernetes, the settings of another client, or an etcd
 * server itself.
 */
export type Origin = 'etcdctl' | 'apiserver' | 'client' | 'server';

type Names = Readonly<Record<string, Option>>;

/** etcdctl's flags; `ETCDCTL_*` are the same in capitals. The second group is that of its old API, v2. */
const etcdctl: Names = {
  endpoints: 'endpoints',
  user: 'user',
  password: 'password',
  cacert: 'ca',
  cert: 'certificate',
  key: 'key',
  'insecure-skip-tls-verify': 'skipVerify',
  'insecure-transport': 'insecureTransport',
  'discovery-srv': 'srv',

  endpoint: 'endpoints',
  peers: 'endpoints',
  username: 'user',
  'ca-file': 'ca',
  'cert-file': 'certificate',
  'key-file': 'key',
};

const apiserver: Names = {
  'etcd-servers': 'endpoints',
  'etcd-cafile': 'ca',
  'etcd-certfile': 'certificate',
  'etcd-keyfile': 'key',
};

/** etcd's own flags, which are also the names in its file; `ETCD_*` are the same in capitals. */
const server: Names = {
  'advertise-client-urls': 'endpoints',
  'listen-client-urls': 'listen',
  'trusted-ca-file': 'ca',
  'cert-file': 'certificate',
  'key-file': 'key',
  'client-cert-auth': 'clientCertAuth',
};

/**
 * The names that files of other clients use below `etcd` or `etcd3`, without capitals, `-` and `_`: kubeadm, k0s, Patroni,
 * APISIX, Traefik, etcd-tui.
 */
const client: Names = {
  endpoints: 'endpoints',
  endpoint: 'endpoints',
  hosts: 'endpoints',
  host: 'endpoints',
  user: 'user',
  username: 'user',
  password: 'password',
  ca: 'ca',
  cacert: 'ca',
  cafile: 'ca',
  cacertfile: 'ca',
  cert: 'certificate',
  certfile: 'certificate',
  clientcertfile: 'certificate',
  key: 'key',
  keyfile: 'key',
  clientkeyfile: 'key',
  insecureskipverify: 'skipVerify',
  protocol: 'protocol',
};

/** The setting that another client's option stands for; null when it is unknown. */
export function clientOption(name: string): Option | null {
  return client[name.replaceAll(/[-_]/g, '').toLowerCase()] ?? null;
}

/** Whether a name that we do not know looks like a credential: `caBundle`, `cert_data`, `token`. */
export function looksLikeProof(name: string): boolean {
  const words = name
    .replaceAll(/([a-z])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .split(/[-_.]/);
  return words.some((word) => /^(ca|cert|certificate|password|token|secret)$/.test(word));
}

export const NAMES: Readonly<Record<Origin, Names>> = { etcdctl, apiserver, client, server };

/** The flags that need no value. */
export const SWITCHES: ReadonlySet<Option> = new Set(['skipVerify', 'insecureTransport', 'clientCertAuth']);

/**
 * The setting that a variable is for; null when it is none of etcd's. Other clients, such as Calico and Patroni, name theirs
 * `ETCD_*` or `PATRONI_ETCD3_*`. `isClients` says that the text is known to be about one.
 */
export function variableFor(
  name: string,
  isClients: boolean,
): { readonly origin: Origin; readonly option: Option } | null {
  const [, tool, rest = ''] = /^ETCD(CTL)?_([A-Z_]+)$/.exec(name) ?? [];
  const origin = tool ? 'etcdctl' : 'server';
  const own = isClients && !tool ? undefined : NAMES[origin][rest.toLowerCase().replaceAll('_', '-')];
  if (own) return { origin, option: own };
  const [, others = ''] = /^(?:PATRONI_)?ETCD3?_([A-Z_]+)$/.exec(name) ?? [];
  const option = clientOption(others);
  return option && { origin: 'client', option };
}
