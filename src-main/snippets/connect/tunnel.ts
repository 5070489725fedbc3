import { hasTls } from '@shared/contract/connection-spec';
import type { RouteSettings, SshHost } from '@shared/contract/routes';
import { shellCommand } from '../templates/fill';

/** Not etcd's own port, at which another etcd on this machine may answer. */
const FIRST_PORT = 12_379;

type Tunnelled = Extract<RouteSettings, { kind: 'ssh' | 'system-ssh' | 'kubectl' }>;

interface Tunnel {
  readonly command: string;
  /** Its ends on this machine. */
  readonly endpoints: string[];
  /** The name that the members' certificates have; null if it is that of the ends. */
  readonly serverName: string | null;
}

/**
 * A tunnel that the user can open in place of a route. A client checks all endpoints for one name, so with TLS and without a
 * `serverName` the tunnel leads only to the first endpoint's host.
 */
export function tunnelFor(route: Tunnelled, all: readonly string[], serverName: string | null): Tunnel {
  const isSecure = all.some(hasTls);
  const [host = ''] = all.map(hostOf);
  const endpoints = isSecure && serverName === null ? all.filter((each) => hostOf(each) === host) : all;
  const forwards = endpoints.map((endpoint, index) => ({
    port: FIRST_PORT + index,
    to: addressOf(endpoint),
  }));
  return {
    command: shellCommand(route.kind === 'kubectl' ? kubectl(route, forwards) : ssh(route, forwards)),
    endpoints: forwards.map(({ port }) => `${isSecure ? 'https' : 'http'}://127.0.0.1:${port}`),
    serverName: serverName ?? (host === '' || host === '127.0.0.1' ? null : host),
  };
}

interface Forward {
  readonly port: number;
  /** `host:port`, or the path of a socket. */
  readonly to: string;
}

const addressOf = (endpoint: string) => endpoint.replace(/^\w+:\/\//, '');

/** '' for a socket. */
const hostOf = (endpoint: string) => /^https?:\/\/\[?(.*?)\]?:\d+$/.exec(endpoint)?.[1] ?? '';

function ssh(route: Exclude<Tunnelled, { kind: 'kubectl' }>, forwards: readonly Forward[]): string[] {
  const { host, port, user } = route.kind === 'ssh' ? route.server : route;
  const keyFile = route.kind === 'ssh' && route.server.signIn === 'key' ? route.server.keyFile : null;
  const jumps = route.kind === 'ssh' ? route.jumps.map(jumpOf) : [];
  return [
    ...['ssh', '-N', '-o', 'ExitOnForwardFailure=yes'],
    ...(jumps.length > 0 ? ['-J', jumps.join(',')] : []),
    ...(port === null ? [] : ['-p', String(port)]),
    ...(keyFile === null ? [] : ['-i', keyFile]),
    ...forwards.flatMap((forward) => ['-L', `127.0.0.1:${forward.port}:${forward.to}`]),
    user ? `${user}@${host}` : host,
  ];
}

function jumpOf({ host, port, user }: SshHost): string {
  return `${user && `${user}@`}${host.includes(':') ? `[${host}]` : host}${port === null ? '' : `:${port}`}`;
}

function kubectl(
  { context, namespace, pod }: Extract<Tunnelled, { kind: 'kubectl' }>,
  forwards: readonly Forward[],
): string[] {
  return [
    ...['kubectl', 'port-forward'],
    ...(context ? [`--context=${context}`] : []),
    ...(namespace ? [`--namespace=${namespace}`] : []),
    `pod/${pod}`,
    ...forwards.map(({ port, to }) => `${port}${to.slice(to.lastIndexOf(':'))}`),
  ];
}
