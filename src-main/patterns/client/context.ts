import { EventEmitter } from 'node:events';
import { prefixEnd } from '@shared/bytes';
import type { FailureCode, FailureValue } from '@shared/contract/base/failures';
import { isAccessDenied } from '@shared/contract/base/refusals';
import type { Belief, ClientEvent } from '@shared/contract/playground';
import { isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import { silentLog } from '../../base/log';
import { Backoff } from '../../base/scheduling/backoff';
import { EtcdClient } from '../../etcd/client/client';
import { openCredentials } from '../../etcd/client/credentials';
import { Mirror } from '../../etcd/watch/mirror';
import type { ClientOrder, FromClient, ResourceCall, Told } from './protocol';

/** Besides denied access, these last until a person acts. */
const REFUSALS: ReadonlySet<FailureCode> = new Set(['NO_SPACE', 'CORRUPT', 'TOKEN_REFUSED']);

/**
 * What every playground client has: its own etcd connection, a watch on the playground's keys, and a channel to the
 * engine.
 */
export class ClientContext {
  readonly etcd: EtcdClient;
  readonly mirror: Mirror;
  readonly told = new EventEmitter<Record<Told, []> & { counter: [number] }>();
  /** Its present lease, which a clean stop revokes. */
  lease: bigint | null = null;
  /** By what is refused: etcd may renew a lease while it refuses a write. */
  readonly #refusals = new Map<object, FailureValue>();

  constructor(
    readonly order: ClientOrder,
    readonly send: (message: FromClient) => void,
  ) {
    const { endpoints, ...identity } = order.spec;
    const key = Buffer.from(order.prefix);
    this.etcd = new EtcdClient({ endpoints, credentials: openCredentials(identity), log: silentLog });
    this.mirror = new Mirror(this.etcd, { key, rangeEnd: prefixEnd(key) }, silentLog);
    this.mirror.onChange(() => this.#note(this.mirror, this.mirror.failure));
  }

  believe(belief: Partial<Belief>): void {
    this.send({ kind: 'belief', belief });
  }

  report(event: ClientEvent): void {
    this.send({ kind: 'event', event });
  }

  /** Calls the resource, and returns what its counter reads afterwards. */
  ask(call: ResourceCall): Promise<number> {
    this.send(call);
    return new Promise((resolve) => this.told.once('counter', resolve));
  }

  /** Repeats a call until etcd answers it, so the call must be safe to repeat. null when its lease has ended. */
  async retry<T>(call: () => Promise<T>): Promise<T | null> {
    const backoff = new Backoff();
    for (;;) {
      try {
        const answer = await call();
        this.#note(call, null);
        return answer;
      } catch (error) {
        if (!isFailure(error)) throw error;
        this.#note(call, error.value);
        if (error.code === 'LEASE_NOT_FOUND') return null;
      }
      await pause(backoff.next());
    }
  }

  /** Waits until the watched keys meet a condition, or `signal` aborts. */
  until(isSo: () => boolean, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const look = () => {
        if (!signal.aborted && !isSo()) return;
        void watching.dispose();
        signal.removeEventListener('abort', look);
        resolve();
      };
      const watching = this.mirror.onChange(look);
      signal.addEventListener('abort', look);
      look();
    });
  }

  #note(tried: object, failure: FailureValue | null): void {
    if (failure && (isAccessDenied(failure.code) || REFUSALS.has(failure.code)))
      this.#refusals.set(tried, failure);
    else if (!this.#refusals.delete(tried)) return;
    const [refusal = null] = this.#refusals.values();
    this.believe({ refusal });
  }
}
