import { fromText } from '@shared/bytes';
import type { ConnectionSpec } from '@shared/contract/connections';
import { openSecurity, type Security, systemTls } from '../tls/security';
import { type Way, wayThrough } from '../way';
import type { EtcdChannelOptions } from './channel';
import { Lineage } from './lineage';
import { Traffic } from '../adaptive-timeouts';
import { noTokens, type Password, UserTokens } from '../auth/token';

/** Our identity to a cluster, and how we verify the cluster's. */
export interface Identity extends Omit<ConnectionSpec<Password>, 'endpoints'> {
  /** The certificates of `tls`, if they were read already. */
  readonly security?: Security | undefined;
  /** How to reach the endpoints; through `localEnds` when omitted. */
  readonly way?: Way | undefined;
  /** For an access that can change; `access` decides when omitted. */
  readonly isReadOnly?: () => boolean;
  /** What is known of the cluster; nothing when omitted. */
  readonly lineage?: Lineage;
  /** Records when data moves; pass it when other credentials share the same network link. */
  readonly traffic?: Traffic;
}

/** What all channels of a connection share. */
export type Credentials = Required<Pick<EtcdChannelOptions, 'security' | 'tokens'>> &
  Pick<EtcdChannelOptions, 'way' | 'isReadOnly' | 'namespace' | 'roundTripMs' | 'lineage' | 'traffic'>;

/**
 * Prepares an identity for use and reads its certificates: CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH. The
 * password is first tried with the first call.
 */
export function openCredentials({
  user,
  tls,
  certificates,
  security = openSecurity(tls ?? systemTls, certificates && (() => certificates)),
  route,
  localEnds,
  way = route && route.kind !== 'direct' ? wayThrough(localEnds ?? {}) : undefined,
  access,
  isReadOnly = () => access === 'read-only',
  namespace = '',
  roundTripMs = 0,
  lineage = new Lineage(),
  traffic = new Traffic(),
}: Identity): Credentials {
  const tokens = user ? new UserTokens(user.name, user.password) : noTokens;
  return {
    security,
    way,
    isReadOnly,
    namespace: namespaceOf(namespace),
    roundTripMs,
    tokens,
    lineage,
    traffic,
  };
}

/** The bytes of a spec's namespace, which the contract has checked. */
export function namespaceOf(text: string): Uint8Array {
  const parsed = fromText(text);
  if (!parsed.ok) throw new Error(`The namespace cannot be read at ${parsed.at}.`);
  return parsed.bytes;
}
