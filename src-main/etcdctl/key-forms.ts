import { isUtf8 } from 'node:buffer';
import type { Address, ConnectionSpec } from '@shared/contract/connections';
import type { KeyValue } from '@shared/contract/keys';
import { leaseText, signedLeaseId } from '@shared/lease-id';
import { dialTarget } from '../etcd/endpoint';
import { quoteWord } from '../base/etcdctl/quote';
import { MAX_ARGUMENT, shellLine } from '../base/etcdctl/shell-line';

const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64');

/** The `etcdctl put` that writes exactly this key and value, with its lease. */
export function asEtcdctl({ key, value, lease }: KeyValue): string {
  const put = {
    words: ['put'],
    flags: lease === null ? [] : [`--lease=${signedLeaseId(lease).toString(16)}`],
  };
  if (value.length <= MAX_ARGUMENT || key.includes(0)) return shellLine({ ...put, args: [key, value] }).line;
  // Escapes would take a second for a large value, and make it up to four times as long.
  return `printf %s ${base64(value)} | base64 -d | ${shellLine({ ...put, args: [key] }).line}`;
}

/** A key with its metadata. Bytes that are no UTF-8 are `keyBase64` and `valueBase64`; 64-bit numbers are strings. */
export function asJson({ key, value, lease, createRevision, modRevision, version }: KeyValue): string {
  const part = (name: string, bytes: Uint8Array) =>
    isUtf8(bytes) ? { [name]: Buffer.from(bytes).toString() } : { [`${name}Base64`]: base64(bytes) };
  const metadata = { createRevision, modRevision, version, lease: lease && leaseText(lease) };
  return JSON.stringify({ ...part('key', key), ...part('value', value), ...metadata }, null, 2);
}

/**
 * The same put through the HTTP gateway of the first endpoint (since etcd 3.4). The line has no password: for a connection
 * with a user, it takes a token from `$ETCD_TOKEN`.
 */
export function asCurl(
  { key, value, lease }: KeyValue,
  { endpoints: [endpoint = ''], tls, user, localEnds }: ConnectionSpec,
): string {
  const leased = lease !== null && { lease: String(signedLeaseId(lease)) };
  const body = `'${JSON.stringify({ key: base64(key), value: base64(value), ...leased })}'`;
  // As an argument, other users could read the token in the process table.
  const token = user ? ['-H', '@<(echo "Authorization: $ETCD_TOKEN")'] : [];
  const call = [
    'curl',
    '-sS',
    ...targetOf(endpoint, tls, localEnds?.[endpoint]).map(quoteWord),
    ...token,
  ].join(' ');
  return body.length <= MAX_ARGUMENT ? `${call} -d ${body}` : `printf %s ${body} | ${call} -d @-`;
}

/** What may keep the line of `asCurl` from working on a remote cluster. The gateway refuses a certificate with a common name, even with a token. */
export function curlNeeds({
  user,
  tls,
}: Pick<ConnectionSpec, 'user' | 'tls'>): 'token' | 'certificate' | null {
  if (tls?.certificate || tls?.preset) return 'certificate';
  return user && 'token';
}

/** The URL, and the options that curl needs to reach it. `localEnd` is where its route begins, while Quorate runs. */
function targetOf(
  endpoint: string,
  tls: ConnectionSpec['tls'],
  localEnd: Address | undefined,
): readonly string[] {
  const { address, authority, port, tls: isSecure } = dialTarget(endpoint);
  const serverName = isSecure ? tls?.serverName : null;
  const place = localEnd ?? address;
  const option = (name: string, value: string | null | undefined) => (value ? [name, value] : []);
  const way =
    'path' in place
      ? ['--unix-socket', place.path]
      : option('--connect-to', localEnd ? `::${place.host}:${place.port}` : serverName && `::${authority}`);
  if (!isSecure) return [`http://${authority}/v3/kv/put`, ...way];
  return [
    `https://${serverName ? `${serverName}${port === 0 ? '' : `:${port}`}` : authority}/v3/kv/put`,
    ...way,
    ...option('--cacert', tls?.ca),
    ...option('--cert', tls?.certificate),
    ...option('--key', tls?.key),
    ...(tls?.skipVerify ? ['--insecure'] : []),
  ];
}
