import { dialTarget } from '../etcd/endpoint';
import type { Route } from '../etcd/route';

/**
 * Keeps a workload away from the port of a local node that is down, where another etcd may answer. To the workload that port
 * refuses connections. Removing the endpoint instead would move all clients to other members, and hold their writes when it returns.
 */
export class RunningNodes {
  #ports: readonly number[] = [];

  readonly route: Route = {
    kind: 'detour',
    placeOf: (place) =>
      this.#ports.includes(place.port) ? Promise.resolve(place) : Promise.reject(new Error('ECONNREFUSED')),
  };

  constructor(endpoints: readonly string[]) {
    this.set(endpoints);
  }

  /** From now on, new connections go only to these endpoints. */
  set(endpoints: readonly string[]): void {
    this.#ports = endpoints.map((endpoint) => dialTarget(endpoint).port);
  }
}
