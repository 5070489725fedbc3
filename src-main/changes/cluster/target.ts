import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { Failure } from '../../base/failure';
import type { EtcdClient } from '../../etcd/client/client';
import type { ExpectedCluster } from '../../etcd/expected-cluster';
import type { SourceOpener } from '../../sources/source';

/** A cluster and history, and a revision that it has reached. */
export interface Reached extends ExpectedCluster {
  readonly revision?: bigint;
}

/** The connection that a change writes, and the cluster and history that its plan has read. */
export class Target {
  #expected: ExpectedCluster;
  #revision: bigint;

  constructor(
    readonly connection: ConnectionRef,
    readonly client: EtcdClient,
    readonly sources: SourceOpener,
    { revision = 0n, ...expected }: Reached = {},
  ) {
    this.#expected = expected;
    this.#revision = revision;
  }

  get expected(): ExpectedCluster {
    return this.#expected;
  }

  /** The newest revision that was read. */
  get revision(): bigint {
    return this.#revision;
  }

  /** Call this after each read. The first one binds the change to the cluster that answered. OTHER_CLUSTER. */
  noteRead(revision: bigint): void {
    const { lineage, endpoints } = this.client;
    if (lineage.hasLeft(this.#expected))
      throw new Failure('OTHER_CLUSTER', { endpoint: endpoints.join(', '), action: 'Txn' });
    this.#expected = lineage.present;
    if (revision > this.#revision) this.#revision = revision;
  }
}
