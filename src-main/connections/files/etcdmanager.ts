import * as v from 'valibot';
import {
  type ConnectionSource,
  type Described,
  embeddedBytes,
  endpointsOf,
  type Keep,
  optionalText,
  portNumber,
} from './source';

const held = v.nullish(embeddedBytes);

const profile = v.object({
  etcd: v.object({
    hosts: v.string(),
    port: v.nullish(portNumber, 2379),
    ssl: v.nullish(
      v.object({
        enabled: v.nullish(v.boolean(), false),
        /** The CA. */
        certificate: optionalText,
        /** The client's certificate. */
        certChain: optionalText,
        certKey: optionalText,
      }),
    ),
  }),
  etcdAuth: v.nullish(v.object({ username: optionalText, password: optionalText })),
  /** The content of the three files. */
  credentials: v.nullish(v.object({ rootCertificate: held, certChain: held, privateKey: held })),
});

/** The profiles of etcdmanager's exported settings; null for other data. Early versions have one profile and no list. */
export function etcdmanagerSource(data: unknown): ConnectionSource | null {
  const isProfile = (entry: unknown) => v.is(v.object({ etcd: v.object({ hosts: v.string() }) }), entry);
  const entries = v.is(v.object({ profiles: v.array(v.unknown()) }), data) ? data.profiles : [data];
  return entries.some(isProfile) ? { format: 'etcdmanager', entries, nameOf, describe } : null;
}

function nameOf(entry: unknown): string {
  return v.is(v.object({ config: v.object({ name: v.string() }) }), entry) ? entry.config.name : '';
}

function describe(entry: unknown, keep: Keep): Described {
  const { etcd, etcdAuth, credentials } = v.parse(profile, entry);
  const ssl = etcd.ssl?.enabled ? etcd.ssl : null;
  // The content comes first, because the paths are those of the machine that exported it.
  const file = (name: string, content: Uint8Array | null | undefined, path: string | null | undefined) =>
    ssl && content?.length ? keep(name, content) : (path ?? null);
  return {
    name: nameOf(entry),
    endpoints: endpointsOf(etcd.hosts, etcd.port, ssl !== null),
    user: etcdAuth?.username ?? null,
    password: etcdAuth?.password ?? null,
    tls: {
      ca: file('ca.pem', credentials?.rootCertificate, ssl?.certificate),
      certificate: file('client.pem', credentials?.certChain, ssl?.certChain),
      key: file('client-key.pem', credentials?.privateKey, ssl?.certKey),
      serverName: null,
      skipVerify: false,
    },
  };
}
