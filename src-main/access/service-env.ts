import { toText } from '@shared/bytes';

interface Service {
  readonly endpoints: readonly string[];
  /** The path of the CA's certificate; null when there is none to give. */
  readonly ca: string | null;
  readonly user: string;
  /** Empty for all keys. */
  readonly prefix: Uint8Array;
}

/** The lines of a .env file, under the names that etcdctl reads. Shells, Docker Compose and dotenv read them alike. */
export function serviceEnv({ endpoints, ca, user, prefix }: Service): string {
  const variables = {
    ETCD_PREFIX: toText(prefix),
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ETCDCTL_CACERT: ca ?? '',
    ETCDCTL_USER: user,
  };
  return Object.entries(variables)
    .flatMap(([name, value]) => (value === '' ? [] : [`${name}=${quoted(value)}\n`]))
    .join('');
}

function quoted(value: string): string {
  if (/^[\w@%+:,./-]+$/.test(value)) return value;
  return value.includes("'") ? `"${value.replace(/["\\$`]/g, '\\$&')}"` : `'${value}'`;
}
