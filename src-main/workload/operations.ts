import { createHash } from 'node:crypto';
import { workloadLimits, type WorkloadPlan } from '@shared/contract/workload';
import type { KeyValue } from '../etcd/gen/mvcc_pb';

/** What a client does next. */
export interface Operation {
  readonly kind: 'get' | 'put';
  /** Without the workload's prefix. */
  readonly key: string;
  /** What the value begins with, up to a space, and no other value does; null for a read. */
  readonly value: string | null;
}

/** The operations of one client, which only depend on the plan and on its seed. */
export class Operations {
  readonly #plan: Pick<WorkloadPlan, 'readPercent' | 'keys' | 'seed'>;
  readonly #client: number;
  #count = 0;

  constructor(plan: Pick<WorkloadPlan, 'readPercent' | 'keys' | 'seed'>, client: number) {
    this.#plan = plan;
    this.#client = client;
  }

  next(): Operation {
    const { readPercent, keys, seed } = this.#plan;
    const [kind, place] = chances(`${seed} ${this.#client} ${++this.#count}`);
    const isRead = kind * 100 < readPercent;
    const key = `k${Math.floor(place * keys)}`;
    return isRead
      ? { kind: 'get', key, value: null }
      : { kind: 'put', key, value: `${this.#client}-${this.#count}` };
  }
}

/** A value of so many bytes that begins with its name. */
export function valueOf(name: string, bytes: number): Buffer {
  return Buffer.from(`${name} `.padEnd(bytes, '.'));
}

/** Every value has room for its name: see `workloadLimits`. Of a value that is not ours, no more is kept. Bytes. */
const MAX_NAME_LENGTH = workloadLimits.valueBytes.min;

/** The name that `valueOf` put into a value; null without a value. */
export function nameIn(value: Uint8Array | undefined): string | null {
  if (value === undefined) return null;
  const end = value.subarray(0, MAX_NAME_LENGTH).indexOf(0x20);
  return Buffer.from(value.subarray(0, end < 0 ? 0 : end)).toString();
}

/** What all writes of a workload have in common. */
export interface WriteShape {
  readonly lease: bigint;
  readonly valueBytes: number;
}

/** Whether the workload could have written it. A copy or an edit may still begin with the name of one of its values. */
export function isOwnWrite(
  kv: Pick<KeyValue, 'value' | 'lease'>,
  { lease, valueBytes }: WriteShape,
): boolean {
  return kv.lease === lease && valueOf(nameIn(kv.value) ?? '', valueBytes).equals(kv.value);
}

/** Two numbers from 0 up to 1 that look random, and only depend on the text. Takes 3 µs. */
function chances(text: string): readonly [number, number] {
  const digest = createHash('sha256').update(text).digest();
  return [digest.readUInt32LE(0) / 2 ** 32, digest.readUInt32LE(4) / 2 ** 32];
}
