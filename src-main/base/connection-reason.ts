import type { ConnectionReason } from '@shared/contract/base/reasons';

const reasons: ReadonlyMap<string, ConnectionReason> = new Map([
  ['ECONNREFUSED', { kind: 'refused' }],
  ['ECONNRESET', { kind: 'lost' }],
  ['EPIPE', { kind: 'lost' }],
  ['ETIMEDOUT', { kind: 'timed-out' }],
  ['EHOSTUNREACH', { kind: 'no-route-to-host' }],
  ['ENETUNREACH', { kind: 'no-route-to-network' }],
  ['ENOTFOUND', { kind: 'host-not-found' }],
  ['EAI_AGAIN', { kind: 'host-not-found-now' }],
]);

/** The reason behind the first of Node's error codes in `text`; undefined if it has none that is known. */
export function reasonOfSystemError(text: string): ConnectionReason | undefined {
  return reasons.get(/\b(E[A-Z_]{3,})\b/.exec(text)?.[1] ?? '');
}
