import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { shallowRef } from 'vue';

/** The local cluster whose checkpoints are shown. */
export const checkpointsRequest = shallowRef<ConnectionRef | null>(null);
