import type { DescMethodUnary } from '@bufbuild/protobuf';
import type { BytesValue, BytesValueSchema } from '@bufbuild/protobuf/wkt';
import { MAX_LEASES } from '@shared/contract/leases';
import { inSlices } from '../../base/scheduling/slices';
import { MalformedMessage, Fields } from '../fields';
import type { ResponseHeader } from '../gen/header_pb';
import type { LeaseLeasesRequestSchema } from '../gen/lease_pb';
import { Lease } from '../gen/lease_pb';
import { MAX_OTHER_FIELDS } from '../limits';
import { decodedHeader, rawInSlices } from '../client/answer';

/**
 * LeaseLeases with an undecoded answer, which `firstLeases` reads: the messages of a million leases would block the
 * event loop for seconds.
 */
export const rawLeases: DescMethodUnary<typeof LeaseLeasesRequestSchema, typeof BytesValueSchema> = {
  ...Lease.method.leaseLeases,
  output: rawInSlices((bytes, signal) => eachMessage(bytes, signal, isRead)),
};

/** Field numbers of LeaseLeasesResponse, and of a LeaseStatus. */
const HEADER = 1;
const LEASES = 2;
const ID = 1;

/** The answer of `rawLeases`. */
export interface FirstLeases {
  /** At most MAX_LEASES; of more, those with the lowest IDs, in the order of the answer. */
  readonly ids: readonly bigint[];
  /** All leases. */
  readonly total: number;
  readonly term: bigint;
  /** The member that answered. */
  readonly member: bigint;
}

/** Reads the answer in slices. Rejects as `signal` does. */
export async function firstLeases({ value: bytes }: BytesValue, signal?: AbortSignal): Promise<FirstLeases> {
  const lowest = new Lowest(MAX_LEASES);
  let header = { raftTerm: 0n, memberId: 0n };
  await eachMessage(bytes, signal, ({ no, start, end }) => {
    if (no === LEASES) lowest.add(idIn(bytes, start, end).value);
    else header = headerIn(bytes, start, end);
  });
  const { highest } = lowest;
  const ids: bigint[] = [];
  await eachMessage(bytes, signal, ({ no, start, end }) => {
    if (no !== LEASES || ids.length === MAX_LEASES) return;
    const id = idIn(bytes, start, end);
    if (id.value <= highest) ids.push(id.int64);
  });
  return { ids, total: lowest.added, term: header.raftTerm, member: header.memberId };
}

/** Keeps the lowest of the numbers that it is given. */
class Lowest {
  added = 0;
  readonly #max: number;
  /** The lowest numbers so far, plus candidates that are not yet sorted out. */
  #kept: number[] = [];
  #limit = Infinity;

  constructor(max: number) {
    this.#max = max;
  }

  add(value: number): void {
    this.added++;
    if (value > this.#limit) return;
    this.#kept.push(value);
    if (this.#kept.length >= 2 * this.#max) this.#cut();
  }

  /** The highest of the lowest ones; Infinity when there are no more than those. */
  get highest(): number {
    if (this.#kept.length > this.#max) this.#cut();
    return this.#limit;
  }

  #cut(): void {
    const lowest = Float64Array.from(this.#kept).sort().subarray(0, this.#max);
    this.#kept = Array.from(lowest);
    this.#limit = lowest[this.#max - 1] ?? Infinity;
  }
}

/** Passes on the header and the leases, in slices: the same object each time, moved on. Rejects with MalformedMessage. */
function eachMessage(
  bytes: Uint8Array,
  signal: AbortSignal | undefined,
  take: (message: Fields, bytes: Uint8Array) => void,
): Promise<void> {
  const fields = new Fields(bytes, 0, bytes.length);
  let others = 0;
  return inSlices(signal, () => {
    if (!fields.next()) return false;
    if (fields.no !== LEASES && ++others > MAX_OTHER_FIELDS) throw new MalformedMessage('too-many-fields');
    if (fields.no !== HEADER && fields.no !== LEASES) return true;
    if (!fields.hasLength) throw new MalformedMessage('no-message');
    take(fields, bytes);
    return true;
  });
}

/** Throws MalformedMessage. */
function isRead({ no, start, end }: Fields, bytes: Uint8Array): void {
  if (no === LEASES) idIn(bytes, start, end);
  else headerIn(bytes, start, end);
}

function headerIn(bytes: Uint8Array, start: number, end: number): ResponseHeader {
  return decodedHeader(bytes.subarray(start, end));
}

/** The field with the ID; 0 is none. */
function idIn(bytes: Uint8Array, start: number, end: number): Fields {
  const fields = new Fields(bytes, start, end);
  for (let count = 0; fields.next(); count++) {
    if (count === MAX_OTHER_FIELDS) throw new MalformedMessage('too-many-fields');
    if (fields.no === ID && !fields.hasLength && fields.value !== 0) return fields;
  }
  throw new MalformedMessage('no-id');
}
