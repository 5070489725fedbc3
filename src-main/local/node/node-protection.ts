import type { ClusterSecurity } from '@shared/contract/local-security';
import { noTokens } from '../../etcd/auth/token';
import type { Credentials } from '../../etcd/client/credentials';
import { plainSecurity } from '../../etcd/tls/security';

/** What protects the client port of a node, and how the engine gets in. All nodes of a cluster share it. */
export interface NodeProtection {
  readonly security: ClusterSecurity;
  /** The flags that name its certificates. */
  readonly flags: readonly string[];
  readonly credentials: Pick<Credentials, 'security' | 'tokens'>;
  /** Makes what the node at that address needs to start. */
  prepare(clientUrl: string): Promise<void>;
}

export const UNPROTECTED: NodeProtection = {
  security: 'none',
  flags: [],
  credentials: { security: plainSecurity, tokens: noTokens },
  prepare: () => Promise.resolve(),
};
