import type { Cluster } from '@shared/contract/local';
import { shallowRef } from 'vue';

/** The dialog that is asked for; null for none. */
export const clusterFileRequest = shallowRef<{ about: 'open' } | { about: 'save'; cluster: Cluster } | null>(
  null,
);
