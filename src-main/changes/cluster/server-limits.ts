import { isFailure } from '../../base/failure';
import { type Compare, hasValue, txn } from '../../etcd/calls/kv';
import type { EtcdClient } from '../../etcd/client/client';
import { Compare_CompareResult, Compare_CompareTarget } from '../../etcd/gen/kv_pb';

/** etcd's gRPC server takes this much more than `--max-request-bytes` (`grpcOverheadBytes`, 3.4 to 3.7). */
const GRPC_OVERHEAD = 512 * 1024;
/** Any server is taken to accept this much, because asking costs half a megabyte. */
const SURE_BYTES = 4096;

/** A comparison that never holds. */
export function never(key: Uint8Array): Compare {
  const targetUnion = { case: 'version', value: 0n } as const;
  return { key, target: Compare_CompareTarget.VERSION, result: Compare_CompareResult.LESS, targetUnion };
}

/** Whether a request was refused for its size, by etcd or by its proxy. It has had no effect then. */
export function isTooMuch(error: unknown): boolean {
  if (!isFailure(error)) return false;
  const { value } = error;
  if (value.code === 'ETCD_ERROR') return value.data.message.includes('message larger than max');
  return value.code === 'TOO_MANY_OPERATIONS' || value.code === 'REQUEST_TOO_LARGE';
}

/** Remembers the largest size that was accepted, and the smallest that was refused. */
class Bound {
  refused = Infinity;

  constructor(
    public accepted: number,
    private readonly probe: (size: number, signal: AbortSignal) => Promise<unknown>,
  ) {}

  async allows(size: number, signal: AbortSignal): Promise<boolean> {
    if (size <= this.accepted || size >= this.refused) return size <= this.accepted;
    try {
      await this.probe(size, signal);
      this.accepted = Math.max(this.accepted, size);
      return true;
    } catch (error) {
      if (!isTooMuch(error)) throw error;
      this.refused = Math.min(this.refused, size);
      return false;
    }
  }
}

/**
 * Learns `--max-txn-ops` and `--max-request-bytes`, which no call tells. It sends transactions that only compare, so they
 * write nothing and do not go through Raft.
 */
export class ServerLimits {
  readonly #operations: Bound;
  readonly #bytes: Bound;

  /** `key` is any key that the user may read. */
  constructor(client: EtcdClient, key: Uint8Array) {
    const ask = (compare: Compare[], signal: AbortSignal) => txn(client, { compare }, { signal });
    this.#operations = new Bound(1, (count, signal) =>
      ask(
        Array.from({ length: count }, () => never(key)),
        signal,
      ),
    );
    this.#bytes = new Bound(SURE_BYTES, (bytes, signal) =>
      ask([hasValue(key, Buffer.alloc(bytes + GRPC_OVERHEAD))], signal),
    );
  }

  /** The most operations that a transaction may have, up to `wanted`. */
  async operations(wanted: number, signal: AbortSignal): Promise<number> {
    const bound = this.#operations;
    if (await bound.allows(wanted, signal)) return wanted;
    while (bound.refused - bound.accepted > 1)
      await bound.allows((bound.accepted + bound.refused) >> 1, signal);
    return bound.accepted;
  }

  allowsBytes(bytes: number, signal: AbortSignal): Promise<boolean> {
    return this.#bytes.allows(bytes, signal);
  }

  /** A size that a request may have: `wanted`, or at least half of the limit. */
  async bytes(wanted: number, signal: AbortSignal): Promise<number> {
    let bytes = wanted;
    while (!(await this.#bytes.allows(bytes, signal))) bytes >>= 1;
    return bytes;
  }
}
