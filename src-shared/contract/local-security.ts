import * as v from 'valibot';

/**
 * What protects the client ports of a local cluster; it is chosen once. With `password`, Quorate turns authentication on for the
 * user root. With `mutual-tls`, every client needs a certificate of the cluster's CA.
 */
export const clusterSecurities = ['none', 'password', 'tls', 'mutual-tls'] as const;
export const clusterSecurity = v.picklist(clusterSecurities);
export type ClusterSecurity = v.InferOutput<typeof clusterSecurity>;

/** etcd's own administrator. The client certificate names it too, so it still works when authentication is turned on. */
export const ROOT = 'root';

export function hasTls(security: ClusterSecurity): boolean {
  return security === 'tls' || security === 'mutual-tls';
}
