import { resolve } from 'node:path';
import { connectionNamespace, type TlsOptions } from '@shared/contract/connections';
import type { RouteSettings } from '@shared/contract/routes';
import * as v from 'valibot';
import { readEndpoints } from '../../src-renderer/areas/connections/endpoints';
import { readProxyAddress, readSshAddress } from '../../src-renderer/connection/route-addresses';
import { t } from '../../src-renderer/i18n/text';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import type { ConnectionOptions } from './connection-options';

const words = texts.clusters.connection;

/** Where etcdctl asks when nothing says otherwise. */
const DEFAULT_ENDPOINT = '127.0.0.1:2379';

/** What etcdctl's flags and variables say. */
export interface Flags {
  /** null when they name no cluster. */
  readonly endpoints: readonly string[] | null;
  readonly tls: TlsOptions;
  readonly user: string | null;
  readonly password: string | null;
  readonly namespace: string;
  readonly route: RouteSettings;
}

/**
 * Reads the flags, and `ETCDCTL_*` for those that are missing. The variables of a shell that is set up for one cluster
 * do not count when the flags name another, which must not get its password.
 */
export function readFlags(options: ConnectionOptions, shell: NodeJS.ProcessEnv): Flags {
  const own = shell['ETCDCTL_ENDPOINTS'];
  const isNamed = options.name !== undefined || options.connection !== undefined;
  const isElsewhere = own && (isNamed || (options.endpoints ?? own) !== own);
  const variable = (name: string) => (isElsewhere ? undefined : shell[`ETCDCTL_${name}`] || undefined);
  const file = (flag: string | undefined, name: string) => {
    const path = flag ?? variable(name);
    return path && !isNamed ? resolve(path) : null;
  };
  const tls = {
    ca: file(options.cacert, 'CACERT'),
    certificate: file(options.cert, 'CERT'),
    key: file(options.key, 'KEY'),
    serverName: null,
    skipVerify: options.insecureSkipTlsVerify ?? (!isNamed && isTrue(variable('INSECURE_SKIP_TLS_VERIFY'))),
  };
  if ((tls.certificate === null) !== (tls.key === null))
    throw new CommandError('USAGE', words.pair, words.pairNext);
  const hasTls = tls.ca !== null || tls.certificate !== null || tls.skipVerify;
  const { namespace = '' } = options;
  if (!v.is(connectionNamespace, namespace))
    throw new CommandError('USAGE', words.namespace, words.namespaceNext);
  const route = routeOf(options);
  const meansEndpoints = hasTls || route.kind !== 'direct';
  const typed = options.endpoints ?? variable('ENDPOINTS') ?? (meansEndpoints ? DEFAULT_ENDPOINT : null);
  const isSecure = hasTls || variable('INSECURE_TRANSPORT') === 'false';
  return {
    endpoints: typed === null ? null : endpointsIn(typed, isSecure),
    tls,
    namespace,
    route,
    ...loginOf(options, variable),
  };
}

/** A refusal does not repeat the flag, which may hold a password. */
function routeOf({ ssh, proxy }: ConnectionOptions): RouteSettings {
  if (ssh !== undefined) {
    const address = readSshAddress(ssh);
    if (!address) throw new CommandError('USAGE', words.ssh, words.sshNext);
    return { kind: 'system-ssh', ...address };
  }
  if (proxy === undefined) return { kind: 'direct' };
  const [, scheme, user = '', place = ''] = /^(socks5h?|http):\/\/(?:([^:]+)@)?(.*)$/.exec(proxy) ?? [];
  const address = readProxyAddress(place);
  if (!address) throw new CommandError('USAGE', words.proxy, words.proxyNext);
  return { kind: scheme === 'http' ? 'http-proxy' : 'socks5', ...address, user };
}

/** As Go reads a boolean. */
function isTrue(value: string | undefined): boolean {
  return /^(1|t|true)$/i.test(value ?? '');
}

function endpointsIn(typed: string, isSecure: boolean): readonly string[] {
  const read = readEndpoints(typed, isSecure ? 'https' : undefined);
  if ('endpoints' in read) return read.endpoints;
  const { key, endpoint } = read.problem;
  const what =
    key === 'user' ? words.userInEndpoint(endpoint) : t(`connections.endpoint.${key}`, { endpoint });
  throw new CommandError('USAGE', what, words.endpointsNext);
}

/** As in etcdctl, `name:password` is split only while there is no other password. */
function loginOf(
  options: ConnectionOptions,
  variable: (name: string) => string | undefined,
): Pick<Flags, 'user' | 'password'> {
  const user = options.user || (variable('USER') ?? null);
  const isOtherUser = user !== (variable('USER') ?? user) || options.user?.includes(':');
  const password = options.password ?? (isOtherUser ? undefined : variable('PASSWORD'));
  const colon = user?.indexOf(':') ?? -1;
  if (user === null || password !== undefined || colon < 0) return { user, password: password ?? null };
  return { user: user.slice(0, colon), password: user.slice(colon + 1) };
}
