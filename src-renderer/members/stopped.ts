import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { computed, type ComputedRef } from 'vue';
import { transportState } from '../rpc/engine';
import { useConnection } from '../connection/current';

/**
 * The current local cluster while it is stopped, else null. Views then show `StoppedCluster` instead of the errors of
 * its endpoints.
 */
export function useStoppedCluster(): ComputedRef<Cluster | null> {
  const connection = useConnection();
  return computed(() => {
    const { cluster } = connection;
    return transportState.value !== 'lost' && cluster && !isRunning(cluster) ? cluster : null;
  });
}
