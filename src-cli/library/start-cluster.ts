import { ThrowawayHost } from '../../src-main/control/throwaway-host';
import { called } from './call';
import type * as published from './quorate';

// The entry of the npm package. Its types are in quorate.d.ts, which ships as it is.

export const startCluster: typeof published.startCluster = (options = {}) =>
  called(async () => {
    const host = new ThrowawayHost();
    host.unref();
    try {
      return await (await import('./cluster')).clusterOn(host, options);
    } catch (error) {
      await host.dispose();
      throw error;
    }
  });
