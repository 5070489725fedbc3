import { create } from '@bufbuild/protobuf';
import { expect, it, vi } from 'vitest';
import { EventSchema } from '../../etcd/gen/mvcc_pb';
import { EventLog } from './event-log';
import { SharedBudget } from './shared-budget';

const MIB = 2 ** 20;
const event = create(EventSchema, { kv: { key: Buffer.from('k'), value: Buffer.alloc(MIB / 8) } });

/** Two logs that share 8 MiB, although each may hold more. */
function twoLogs() {
  const shared = new SharedBudget(8 * MIB);
  const bounds = { events: 1000, bytes: 64 * MIB };
  return [new EventLog(bounds, shared), new EventLog(bounds, shared)] as const;
}

function fill(log: EventLog, mib: number): void {
  for (let added = 0; added < mib * 8; added++) log.add([event], 0);
}
const heldMib = (log: EventLog) => Math.round((log.end - log.first) / 8);

it('a quiet log loses nothing to a busy one, which gets all the rest', () => {
  const [quiet, busy] = twoLogs();
  fill(quiet, 1);
  fill(busy, 30);
  expect([quiet.dropped, heldMib(busy)]).toEqual([0, 7]);
});

it('a full log gives way to another until they are even, and tells what it dropped', () => {
  const [first, second] = twoLogs();
  fill(first, 7);
  const changed = vi.fn();
  first.onChange(changed);
  fill(second, 30);
  expect([heldMib(first), heldMib(second)]).toEqual([4, 4]);
  expect(first.dropped).toBe(first.first);
  expect(changed).toHaveBeenCalled();
});

it('a closed log leaves its part to the others', () => {
  const [closed, other] = twoLogs();
  fill(closed, 4);
  closed.dispose();
  fill(other, 7);
  expect(other.dropped).toBe(0);
});

it('a paused log asks to be held within its share, and keeps what waits', () => {
  const [paused, busy] = twoLogs();
  paused.pause(true);
  fill(paused, 2);
  expect(paused.waitsLong).toBe(true);
  fill(paused, 3);
  fill(busy, 30);
  expect(paused.dropped).toBe(0);
});
