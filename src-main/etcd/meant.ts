import type { ReadFrom } from '@shared/contract/base/read-from';
import { hexId } from './ids';

/** The cluster and the history that a call is meant for. What is omitted may be any; so may the cluster ID 0. */
export interface Meant {
  readonly clusterId?: bigint | undefined;
  /** See `Lineage.epoch`. */
  readonly epoch?: number | undefined;
}

/** Binds a write to the cluster and history in which a window has read what it changes. */
export function meantFor({ clusterId, epoch }: ReadFrom): Meant {
  return {
    ...(clusterId !== undefined && { clusterId: BigInt(`0x${clusterId}`) }),
    ...(epoch !== undefined && { epoch }),
  };
}

/** The reverse of `meantFor`. */
export function asReadFrom({ clusterId, epoch }: Meant): ReadFrom {
  return { clusterId: clusterId ? hexId(clusterId) : undefined, epoch };
}
