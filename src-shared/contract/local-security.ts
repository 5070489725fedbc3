import * as v from 'valibot';
import { ROOT } from './access';
import { clusterSecurities } from './securities';

/**
 * What protects the client ports of a local cluster; it is chosen once. With `password`, Quorate turns authentication on for the
 * user root. With `mutual-tls`, every client needs a certificate of the cluster's CA.
 */
export const clusterSecurity = v.picklist(clusterSecurities);
export type ClusterSecurity = v.InferOutput<typeof clusterSecurity>;

export function hasTls(security: ClusterSecurity): boolean {
  return security === 'tls' || security === 'mutual-tls';
}

/** Whether Quorate's calls to a cluster are root's. A user with a password counts before the certificate. */
export function actsAsRoot({ security, user }: { security: ClusterSecurity; user: string | null }): boolean {
  return user === null ? security === 'mutual-tls' : user === ROOT;
}
