import type { InputReason } from '@shared/contract/base/reasons';
import type { Address } from '@shared/contract/connections';
import { Failure } from '../base/failure';

/** An endpoint, taken apart. */
export interface DialTarget {
  readonly endpoint: string;
  /** Where it listens. */
  readonly address: Address;
  /** Whether it speaks TLS. */
  readonly tls: boolean;
  /** The name that its certificate must have: `localhost` for a Unix socket. An IPv6 address comes without brackets. */
  readonly host: string;
  /** 0 for a Unix socket. */
  readonly port: number;
  /** What requests call it, such as `[::1]:2379`. */
  readonly authority: string;
}

/**
 * Reads an etcd endpoint such as `https://10.0.0.5:2379` or `unix:///run/etcd.sock`. The default port is 2379. Fails with
 * BAD_INPUT when `endpoint` is not such a URL.
 */
export function dialTarget(endpoint: string): DialTarget {
  const [, secure, path] = /^unix(s?):\/\/(\/.+)$/.exec(endpoint) ?? [];
  if (path !== undefined)
    return {
      endpoint,
      address: { path },
      tls: secure === 's',
      host: 'localhost',
      port: 0,
      authority: 'localhost',
    };
  const refuse = (reason: InputReason) => new Failure('BAD_INPUT', { field: 'endpoint', reason });
  // URL drops a port that is its scheme's default and does not know etcd's default, so read the port from the
  // text.
  const match = /^(\w+):\/\/(\[[\da-fA-F:.]+\]|[^/:@\s]+)(?::(\d{1,5}))?\/?$/.exec(endpoint);
  if (!match) throw refuse({ kind: 'no-url', endpoint });
  const [, scheme = '', written = '', portText = '2379'] = match;
  if (scheme !== 'http' && scheme !== 'https') throw refuse({ kind: 'other-scheme', scheme });
  const port = Number(portText);
  if (port > 65_535) throw refuse({ kind: 'no-port', port: portText });
  const host = written.startsWith('[') ? written.slice(1, -1) : written;
  const authority = `${written}:${portText}`;
  return { endpoint, address: { host, port }, tls: scheme === 'https', host, port, authority };
}
