import type { ConnectionSpec } from '@shared/contract/connections';
import { direct, type Route } from '../route';
import { openSecurity, type Security } from '../tls/security';
import type { EtcdChannelOptions } from './channel';
import { Lineage } from './lineage';
import { Traffic } from '../adaptive-timeouts';
import { noTokens, type Password, UserTokens } from '../auth/token';

/** Our identity to a cluster, and how we verify the cluster's. */
export interface Identity extends Omit<ConnectionSpec<Password>, 'endpoints'> {
  /** The certificates of `tls`, if they were read already. */
  readonly security?: Security | undefined;
  /** How to reach the endpoints; directly when omitted. */
  readonly route?: Route;
  /** What is known of the cluster; nothing when omitted. */
  readonly lineage?: Lineage;
  /** Records when data moves; pass it when other credentials share the same network link. */
  readonly traffic?: Traffic;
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
