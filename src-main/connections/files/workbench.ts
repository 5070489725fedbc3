import { toText } from '@shared/bytes';
import { sshSecret } from '@shared/contract/route-secrets';
import type { SshHost } from '@shared/contract/routes';
import * as v from 'valibot';
import { pemOf } from '../../etcd/tls/pem';
import {
  type ConnectionSource,
  type Described,
  embeddedBytes,
  endpointsOf,
  type Keep,
  nameIn,
  optionalText,
  portNumber,
} from './source';

const tunnel = v.object({
  host: v.pipe(v.string(), v.trim()),
  port: v.nullish(portNumber, 22),
  user: v.pipe(v.string(), v.trim()),
  identity: v.nullish(
    v.object({
      password: optionalText,
      key: v.nullish(v.object({ key: embeddedBytes, passphrase: optionalText })),
    }),
  ),
});

const saved = v.object({
  name: v.nullish(v.string(), ''),
  connection: v.object({
    host: v.string(),
    port: portNumber,
    namespace: v.nullish(v.string(), ''),
    user: v.nullish(v.object({ username: optionalText, password: optionalText })),
    tls: v.nullish(
      v.object({
        domain: optionalText,
        cert: v.nullish(v.array(embeddedBytes), []),
        identity: v.nullish(v.object({ cert: embeddedBytes, key: embeddedBytes })),
        insecureSkipTlsVerify: v.nullish(v.boolean(), false),
      }),
    ),
    ssh: v.nullish(tunnel),
  }),
});

/** The connections of etcd-workbench's `.wbc` file; null for other data. */
export function workbenchSource(data: unknown): ConnectionSource | null {
  if (!v.is(v.array(v.unknown()), data)) return null;
  if (!data.some((entry) => v.is(v.object({ connection: v.object({}) }), entry))) return null;
  return {
    format: 'workbench',
    entries: data,
    nameOf: nameIn,
    describe,
  };
}

function describe(entry: unknown, keep: Keep): Described {
  const { name, connection } = v.parse(saved, entry);
  const { host, port, namespace, user, tls, ssh } = connection;
  const authorities = tls?.cert.filter(({ length }) => length > 0).map(pemOf) ?? [];
  return {
    name,
    endpoints: endpointsOf(host, port, Boolean(tls)),
    user: user?.username ?? null,
    password: user?.password ?? null,
    namespace: toText(Buffer.from(namespace)),
    tls: {
      ca: authorities.length > 0 ? keep('ca.pem', Buffer.from(authorities.join('\n'))) : null,
      certificate: tls?.identity ? keep('client.pem', tls.identity.cert) : null,
      key: tls?.identity ? keep('client-key.pem', tls.identity.key) : null,
      serverName: tls?.domain ?? null,
      skipVerify: tls?.insecureSkipTlsVerify ?? false,
    },
    ...(ssh && throughSsh(ssh, keep)),
  };
}

function throughSsh(
  { identity, ...address }: v.InferOutput<typeof tunnel>,
  keep: Keep,
): Pick<Described, 'route' | 'secrets'> {
  const server: SshHost = identity?.key
    ? { ...address, signIn: 'key', keyFile: keep('ssh-key', identity.key.key) }
    : { ...address, signIn: identity?.password ? 'password' : 'auto', keyFile: null };
  const secret = identity?.key ? identity.key.passphrase : identity?.password;
  const name = sshSecret(server)?.name;
  return { route: { kind: 'ssh', server, jumps: [] }, secrets: secret && name ? { [name]: secret } : {} };
}
