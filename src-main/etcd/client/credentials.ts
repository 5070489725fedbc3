import { direct, type Route } from '../route';
import { openSecurity, type Security, type TlsSettings } from '../tls/security';
import type { EtcdChannelOptions } from './channel';
import { Lineage } from './lineage';
import { Traffic } from '../adaptive-timeouts';
import { noTokens, type Password, UserTokens } from '../auth/token';

/** Our identity to a cluster, and how we verify the cluster's. */
export interface Identity {
  readonly user: { readonly name: string; readonly password: Password } | null;
  /** For `https` endpoints; when null, the system's CAs and no certificate of our own. */
  readonly tls: TlsSettings | null;
  /** The certificates of `tls`, if they were read already. */
  readonly security?: Security | undefined;
  /** How to reach the endpoints; directly when omitted. */
  readonly route?: Route;
  /** Whether to refuse writes with READ_ONLY, before anything is sent; false when omitted. */
  readonly readOnly?: boolean;
  /** The round trip to assume until one is measured, in milliseconds; 0 when omitted. */
  readonly roundTripMs?: number;
  /** What is known of the cluster; nothing when omitted. */
  readonly lineage?: Lineage;
  /** Records when data moves; pass it when other credentials share the same network link. */
  readonly traffic?: Traffic;
}

/** An identity and its endpoints as plain data, which can be passed to another thread. Always uses the direct route. */
export interface Access extends Pick<Identity, 'tls' | 'roundTripMs'> {
  readonly endpoints: readonly string[];
  readonly user: { readonly name: string; readonly password: string } | null;
}

/** What all channels of a connection share. */
export type Credentials = Required<Pick<EtcdChannelOptions, 'security' | 'tokens'>> &
  Pick<EtcdChannelOptions, 'route' | 'readOnly' | 'roundTripMs' | 'lineage' | 'traffic'>;

/**
 * Prepares an identity for use and reads its certificates: CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH. The
 * password is first tried with the first call.
 */
export function openCredentials({
  user,
  tls,
  security = openSecurity(tls ?? undefined),
  route = direct,
  readOnly = false,
  roundTripMs = 0,
  lineage = new Lineage(),
  traffic = new Traffic(),
}: Identity): Credentials {
  const tokens = user ? new UserTokens(user.name, user.password) : noTokens;
  return { security, route, readOnly, roundTripMs, tokens, lineage, traffic };
}
