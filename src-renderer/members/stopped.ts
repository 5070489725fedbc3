import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { computed, type ComputedRef } from 'vue';
import { link } from '../rpc/engine';
import { useConnection } from '../connection/current';

/**
 * The local cluster on show while it is known to be stopped, else null. It answers nothing then, and what its endpoints
 * say about that is beside the point: `StoppedCluster` stands in place of it.
 */
export function useStoppedCluster(): ComputedRef<Cluster | null> {
  const connection = useConnection();
  return computed(() => {
    const { cluster } = connection;
    return link.value !== 'lost' && cluster && !isRunning(cluster) ? cluster : null;
  });
}
