import { toText } from '@shared/bytes';
import { envText } from '@shared/env-text';

interface Service {
  readonly endpoints: readonly string[];
  /** The path of the CA's certificate; null when there is none to give. */
  readonly ca: string | null;
  readonly user: string;
  /** Empty for all keys. */
  readonly prefix: Uint8Array;
}

/** The lines of a .env file, under the names that etcdctl reads. */
export function serviceEnv({ endpoints, ca, user, prefix }: Service): string {
  return envText({
    ...(prefix.length > 0 && { ETCD_PREFIX: toText(prefix) }),
    ETCDCTL_ENDPOINTS: endpoints.join(','),
    ...(ca !== null && { ETCDCTL_CACERT: ca }),
    ETCDCTL_USER: user,
  });
}
