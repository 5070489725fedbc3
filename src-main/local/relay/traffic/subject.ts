import { hexId } from '../../../etcd/ids';
import type { MessageStart } from '../grpc/message-start';
import type { SeenCall } from './report';

// The field numbers are those of resources/proto/. Only what is listed here is ever read from a request.

/** What a call is about. */
export type Subject = Pick<SeenCall, 'key' | 'rangeEnd' | 'lease' | 'reads'>;

export const NO_SUBJECT: Subject = { key: null, rangeEnd: null, lease: null, reads: [] };

/** A longer key is cut. Bytes. */
const MAX_KEY_BYTES = 1024;

/** A key in base64; empty when it is absent. */
export function keyIn(message: MessageStart, no: number): string {
  return message.bytes(no).toString('base64', 0, MAX_KEY_BYTES);
}

export function leaseIn(message: MessageStart, no: number): string | null {
  const id = message.int64(no);
  return id === 0n ? null : hexId(id);
}

/** The revision in the header of an answer. */
export function revisionIn(answer: MessageStart): string | null {
  const revision = answer.inside(1)?.int64(3) ?? 0n;
  return revision === 0n ? null : String(revision);
}

type Reader = (request: MessageStart) => Subject;

/** Reads the fields with these numbers. */
function fields({ key, rangeEnd, lease }: { key?: number; rangeEnd?: number; lease?: number }): Reader {
  return (request) => ({
    key: (key && keyIn(request, key)) || null,
    rangeEnd: (rangeEnd && keyIn(request, rangeEnd)) || null,
    lease: lease ? leaseIn(request, lease) : null,
    reads: NO_SUBJECT.reads,
  });
}

/** Reads the first of these fields that a request has. */
function firstOf(...choices: readonly (readonly [no: number, read: Reader])[]): Reader {
  return (request) => {
    for (const [no, read] of choices) {
      const inner = request.inside(no);
      if (inner) return read(inner);
    }
    return NO_SUBJECT;
  };
}

const range = fields({ key: 1, rangeEnd: 2 });
const put = fields({ key: 1, lease: 3 });
const operation = firstOf([1, range], [2, put], [3, range], [4, (nested) => txn(nested)]);
const txn: Reader = firstOf([1, fields({ key: 3, rangeEnd: 64 })], [2, operation], [3, operation]);
const leaderKey = firstOf([1, fields({ key: 2, lease: 4 })]);

function readsOf(transaction: MessageStart): Subject['reads'] {
  return [...transaction.each(2), ...transaction.each(3)].flatMap((op) => {
    const [read, nested] = [op.inside(1), op.inside(4)];
    if (read) return { key: keyIn(read, 1), rangeEnd: keyIn(read, 2) };
    return nested ? readsOf(nested) : [];
  });
}

const READERS = new Map<string, Reader>([
  ['Range', range],
  ['RangeStream', range],
  ['DeleteRange', range],
  ['Put', put],
  ['Txn', (request) => ({ ...txn(request), reads: readsOf(request) })],
  ['LeaseGrant', fields({ lease: 2 })],
  ['LeaseRevoke', fields({ lease: 1 })],
  ['LeaseTimeToLive', fields({ lease: 1 })],
  ['Lock', fields({ key: 1, lease: 2 })],
  ['Unlock', fields({ key: 1 })],
  ['Campaign', fields({ key: 1, lease: 2 })],
  ['Leader', fields({ key: 1 })],
  ['Observe', fields({ key: 1 })],
  ['Proclaim', leaderKey],
  ['Resign', leaderKey],
]);

export function subjectOf(method: string, request: MessageStart): Subject {
  return READERS.get(method)?.(request) ?? NO_SUBJECT;
}
