import { Fields, MalformedMessage } from '../fields';
import { Election } from '../gen/election_pb';
import { KV } from '../gen/kv_pb';
import { Lock } from '../gen/lock_pb';
import { Watch } from '../gen/watch_pb';
import { rpcPath } from '../rpcs';

/** Where a message has keys, by the numbers of its fields in `resources/proto/`. */
interface Shape {
  [field: number]: Shape | 'key' | undefined;
}

const keyValue: Shape = { 1: 'key' };
const range: Shape = { 2: keyValue };
const put: Shape = { 2: keyValue };
const deleteRange: Shape = { 3: keyValue };
const txn: Shape = {};
txn[3] = { 1: range, 2: put, 3: deleteRange, 4: txn };

/** A lease can have keys outside the namespace, so `leaseTimeToLive` sorts them itself. */
const shapes: ReadonlyMap<string, Shape> = new Map<string, Shape>([
  [rpcPath(KV.method.range), range],
  [rpcPath(KV.method.rangeStream), { 1: range }],
  [rpcPath(KV.method.put), put],
  [rpcPath(KV.method.deleteRange), deleteRange],
  [rpcPath(KV.method.txn), txn],
  [rpcPath(Watch.method.watch), { 11: { 2: keyValue, 3: keyValue } }],
  [rpcPath(Lock.method.lock), { 2: 'key' }],
  [rpcPath(Election.method.campaign), { 2: { 1: 'key', 2: 'key' } }],
  [rpcPath(Election.method.leader), { 2: keyValue }],
  [rpcPath(Election.method.observe), { 2: keyValue }],
]);

/**
 * Cuts the namespace off each key in the encoded answer of the RPC at `path`, in place. It works on bytes, because large answers
 * are never decoded into messages. Throws MalformedMessage.
 */
export function outOfNamespace(namespace: Uint8Array, path: string, answer: Uint8Array): Uint8Array {
  const shape = namespace.length > 0 && shapes.get(path);
  if (!shape) return answer;

  /** Moves the message at [`start`, `end`) to `to`, which is never after `start`. Returns where it ends then. */
  function move(of: Shape, start: number, end: number, to: number): number {
    const fields = new Fields(answer, start, end);
    let moved = start;
    for (let tag = start; fields.next(); tag = fields.end) {
      const inner = of[fields.no];
      if (!inner || !fields.hasLength) continue;
      // All these tags have one byte.
      const width = fields.start - tag - 1;
      answer.copyWithin(to, moved, tag + 1);
      const content = to + fields.start - moved;
      to =
        inner === 'key'
          ? moveKey(fields.start, fields.end, content)
          : move(inner, fields.start, fields.end, content);
      writeLength(answer, content - width, width, to - content);
      moved = fields.end;
    }
    answer.copyWithin(to, moved, end);
    return to + end - moved;
  }

  function moveKey(start: number, end: number, to: number): number {
    const name = start + namespace.length;
    if (name > end) throw new MalformedMessage('no-key');
    answer.copyWithin(to, name, end);
    return to + end - name;
  }

  return answer.subarray(0, move(shape, 0, answer.length, 0));
}

/** Writes a varint of exactly `width` bytes. Protobuf allows more bytes than the number needs. */
function writeLength(bytes: Uint8Array, at: number, width: number, length: number): void {
  for (let left = width - 1; left >= 0; left--, length >>>= 7)
    bytes[at++] = (length & 0x7f) | (left > 0 ? 0x80 : 0);
}
