import type { TlsOptions } from '@shared/contract/connections';
import { type Failure, isFailure } from '../../base/failure';
import type { TlsAttempt } from '../../etcd/tls/diagnosis';
import { openSecurity, plainSecurity, type Security } from '../../etcd/tls/security';

/**
 * The TLS of the engine's channels to a local cluster. Its files are read at first use, because a start makes them. A lost
 * connection is not diagnosed: here it means that a node has ended, which must be told at once.
 */
export class OwnTls implements Security {
  #opened: Security | null = null;
  #unreadable: Failure | null = null;

  constructor(private readonly tls: TlsOptions) {}

  get certificateUser(): string | null {
    return this.#security.certificateUser;
  }

  attempt(): TlsAttempt {
    return this.#security.attempt();
  }

  explain(_endpoint: string, failure: Failure): Promise<Failure> {
    return Promise.resolve((failure.code === 'ENDPOINT_UNREACHABLE' && this.#unreadable) || failure);
  }

  get #security(): Security {
    try {
      this.#opened ??= openSecurity(this.tls);
      this.#unreadable = null;
      return this.#opened;
    } catch (error) {
      if (!isFailure(error)) throw error;
      this.#unreadable = error;
      return plainSecurity;
    }
  }
}
