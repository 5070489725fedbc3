import { setImmediate } from 'node:timers/promises';
import type { Address } from '@shared/contract/connections';
import { Failure } from '../base/failure';
import type { DialTarget } from '../etcd/endpoint';
import type { Way } from '../etcd/way';

/**
 * Keeps a workload away from the port of a local node that is down, where another etcd may answer. To the workload that port
 * refuses connections. Removing the endpoint instead would move all clients to other members, and hold their writes when it returns.
 */
export class RunningNodes implements Way {
  #endpoints: readonly string[];

  constructor(endpoints: readonly string[]) {
    this.#endpoints = endpoints;
  }

  /** From now on, new connections go only to these endpoints. */
  set(endpoints: readonly string[]): void {
    this.#endpoints = endpoints;
  }

  async addressOf({ endpoint, address }: DialTarget): Promise<Address> {
    // A node may have stopped while the thread started, and the message that says so is still queued.
    await setImmediate();
    if (this.#endpoints.includes(endpoint)) return address;
    throw new Failure('ENDPOINT_UNREACHABLE', { endpoint, reason: { kind: 'refused' } });
  }

  problem(): null {
    return null;
  }
}
