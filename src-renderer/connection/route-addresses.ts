import { routeHost, routePort, type RouteSettings, sshUser } from '@shared/contract/routes';
import * as v from 'valibot';

/** A null port and an empty user are left to `~/.ssh/config`. */
export interface SshAddress {
  readonly host: string;
  readonly port: number | null;
  readonly user: string;
}

const sshAddress = v.object({ host: routeHost, port: v.nullable(routePort), user: sshUser });
const proxyAddress = v.object({ host: routeHost, port: routePort });

/** Reads `[user@]host[:port]`, also after `ssh ` or `ssh://`; null for anything else. */
export function readSshAddress(typed: string): SshAddress | null {
  const text = typed.trim().replace(/^ssh(?:\s+|:\/\/)/, '');
  const at = text.lastIndexOf('@');
  const address = { ...hostAndPort(text.slice(at + 1)), user: text.slice(0, Math.max(at, 0)) };
  return v.is(sshAddress, address) ? address : null;
}

/** Reads `host:port`, also after the scheme of a proxy without TLS; null for anything else. */
export function readProxyAddress(typed: string): { readonly host: string; readonly port: number } | null {
  const address = hostAndPort(typed.trim().replace(/^(?:http|socks5h?):\/\/|\/$/gi, ''));
  return v.is(proxyAddress, address) ? address : null;
}

/** An IPv6 address needs brackets only before a port. */
function hostAndPort(text: string): { host: string; port: number | null } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]*)\]|([^:]*))(?::(\d+))?$/.exec(text) ?? [];
  const host = bracketed ?? plain ?? (/^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(text) ? text : '');
  return { host, port: port === undefined ? null : Number(port) };
}

/** An address as it is typed. */
export function addressText({ host, port, user = '' }: Omit<SshAddress, 'user'> & { user?: string }): string {
  const place = port === null ? host : `${host.includes(':') ? `[${host}]` : host}:${port}`;
  return user === '' ? place : `${user}@${place}`;
}

/** Where a route leads through, hop by hop; empty for a direct connection. */
export function hopsOf(route: RouteSettings): readonly string[] {
  switch (route.kind) {
    case 'direct':
      return [];
    case 'ssh':
      return [...route.jumps, route.server].map(addressText);
    case 'kubectl':
      return [[route.context, route.namespace, route.pod].filter(Boolean).join('/')];
    case 'system-ssh':
    case 'socks5':
    case 'http-proxy':
      return [addressText(route)];
  }
}
