import type { ReadFrom } from '@shared/contract/base/read-from';
import { hexId } from './ids';

/** The cluster and history that a call must reach. An omitted field, or the cluster ID 0, matches any. */
export interface ExpectedCluster {
  readonly clusterId?: bigint | undefined;
  /** See `Lineage.epoch`. */
  readonly epoch?: number | undefined;
}

/** Binds a write to the cluster and history that the window read its data from. */
export function expectedClusterOf({ clusterId, epoch }: ReadFrom): ExpectedCluster {
  return {
    ...(clusterId !== undefined && { clusterId: BigInt(`0x${clusterId}`) }),
    ...(epoch !== undefined && { epoch }),
  };
}

/** The reverse of `expectedClusterOf`. */
export function asReadFrom({ clusterId, epoch }: ExpectedCluster): ReadFrom {
  return { clusterId: clusterId ? hexId(clusterId) : undefined, epoch };
}
