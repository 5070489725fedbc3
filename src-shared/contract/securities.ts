/** See `clusterSecurity`. The command's help lists them, and must not load the schemas for that. */
export const clusterSecurities = ['none', 'password', 'tls', 'mutual-tls'] as const;
