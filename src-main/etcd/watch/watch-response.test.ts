import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { Event_EventType, type Event } from '../gen/mvcc_pb';
import { type WatchResponse, WatchResponseSchema } from '../gen/watch_pb';
import { fuzz } from '../random-bytes.fixture';
import type { EventRun } from './event-run';
import { readResponse } from './watch-response';

function read(bytes: Uint8Array) {
  const reading = readResponse(bytes);
  for (;;) {
    const { done, value } = reading.next();
    if (done) return value;
  }
}

const int64 = fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n);
const uint64 = fc.bigInt(0n, 2n ** 64n - 1n);
const figure = fc.bigInt(0n, 2n ** 63n - 1n);
const pair = fc.record({
  key: fc.uint8Array({ maxLength: 200 }),
  value: fc.uint8Array({ maxLength: 200 }),
  createRevision: figure,
  modRevision: figure,
  version: figure,
  lease: int64,
});
/** Every event of etcd has its key. */
const named = pair.filter(({ key }) => key.length > 0);
const event = fc.record({
  type: fc.constantFrom(Event_EventType.PUT, Event_EventType.DELETE),
  kv: named,
  prevKv: fc.option(pair, { nil: undefined }),
});
const response = fc.record({
  header: fc.option(fc.record({ clusterId: uint64, revision: int64, raftTerm: uint64 }), {
    nil: undefined,
  }),
  watchId: fc.oneof(int64, fc.constant(-1n)),
  created: fc.boolean(),
  canceled: fc.boolean(),
  compactRevision: int64,
  cancelReason: fc.string({ unit: 'grapheme' }),
  fragment: fc.boolean(),
  events: fc.array(event),
});

describe('a response of a watch, decoded by hand', () => {
  it('is what the general decoder makes of it', () => {
    fc.assert(
      fc.property(response, (message) => {
        const bytes = toBinary(WatchResponseSchema, create(WatchResponseSchema, message));
        expect(told(read(bytes))).toEqual(toldBy(fromBinary(WatchResponseSchema, bytes)));
      }),
    );
  });

  it.each([
    ['a header without an end', [...Buffer.from(`0aca01${'1805'.repeat(101)}`, 'hex')], 'too-many-fields'],
    ['an event with two keys', [...Buffer.from(`5a0a${'12030a0161'.repeat(2)}`, 'hex')], 'too-many-fields'],
    ['an event that is a number', [0x58, 1], 'no-message'],
    ['a key that is a number', [0x5a, 4, 0x12, 2, 0x08, 1], 'no-message'],
    ['a revision that is text', [0x5a, 5, 0x12, 3, 0x1a, 1, 0x61], 'field-type'],
    ['a type of event that is text', [0x5a, 3, 0x0a, 1, 0x61], 'field-type'],
    ['a flag that is text', [0x1a, 1, 0x61], 'field-type'],
    ['an event that ends behind it', [0x5a, 9, 0x12], 'cut-off'],
    ['an event without a key', [0x5a, 2, 0x12, 0], 'no-key'],
    [
      'an event of 101 fields',
      [0x5a, 202, 1, ...Array<number[]>(101).fill([0x08, 0]).flat()],
      'too-many-fields',
    ],
    ['headers without an end', Array<number[]>(101).fill([0x0a, 0]).flat(), 'too-many-fields'],
  ])('is refused with %s', (_, bytes, why) => {
    expect(() => read(Uint8Array.from(bytes))).toThrow(why);
  });

  it.each([
    [600, 1, [256, 256, 88]],
    [3, 600_000, [2, 1]],
  ])('gives %i events of %i bytes in batches', (length, size, lengths) => {
    const events = Array.from({ length }, () => ({
      kv: { key: Uint8Array.of(1), value: new Uint8Array(size) },
    }));
    const run = read(toBinary(WatchResponseSchema, create(WatchResponseSchema, { events }))).events;
    expect([...(run?.batches() ?? [])].map((batch) => batch.length)).toEqual(lengths);
  });

  it('has only the start of a long reason decoded', () => {
    const bytes = toBinary(
      WatchResponseSchema,
      create(WatchResponseSchema, { cancelReason: '€'.repeat(2 ** 20) }),
    );
    const decode = vi.spyOn(TextDecoder.prototype, 'decode');
    onTestFinished(() => decode.mockRestore());
    expect(read(bytes).cancelReason).toBe(`${'€'.repeat(500)}…`);
    expect(decode.mock.lastCall?.[0]?.byteLength).toBeLessThan(4096);
  });

  it('is read or refused, whatever its bytes', async () => {
    const pairOf = (key: string) => ({
      key: Buffer.from(key),
      modRevision: 300n,
      version: 2n,
      value: Buffer.from('v'),
    });
    const events = [
      { kv: pairOf('a'), prevKv: pairOf('a') },
      { type: Event_EventType.DELETE, kv: pairOf('b') },
    ];
    const whole = toBinary(
      WatchResponseSchema,
      create(WatchResponseSchema, { header: { revision: 300n }, events }),
    );
    expect(await fuzz(scaled(20_000, 1_000_000), whole, read)).toBeGreaterThan(0.001);
  });
});

const eventsOf = (run?: EventRun | null) => [...(run?.batches() ?? [])].flat();

function told({ events, ...rest }: ReturnType<typeof read>) {
  const { before, ofLast } = events ?? {};
  return {
    ...rest,
    events: eventsOf(events).map(plain),
    parts: [...eventsOf(before), ...eventsOf(ofLast)].map(plain),
    last: eventsOf(ofLast).map(plain),
    ends: events && [events.first, events.last],
  };
}

/** The same, of what the general decoder has made. */
function toldBy({ header, events, ...message }: WatchResponse) {
  const { created, canceled, compactRevision, cancelReason, fragment } = message;
  const revisions = events.map(({ kv }) => kv?.modRevision ?? 0n);
  const last = revisions.at(-1) ?? 0n;
  const from = revisions.findLastIndex((revision) => revision !== last) + 1;
  return {
    ...{ created, canceled, compactRevision, cancelReason, fragment },
    isRequested: message.watchId === -1n,
    revision: header?.revision ?? 0n,
    clusterId: header?.clusterId ?? 0n,
    events: events.map(plain),
    parts: events.map(plain),
    last: events.slice(from).map(plain),
    ends: events.length === 0 ? null : [revisions[0], last],
  };
}

/** The fields of an event and of those in it, whatever objects they are. */
function plain({ type, kv, prevKv }: Event) {
  return { type, kv: kv && { ...kv }, prevKv: prevKv && { ...prevKv } };
}
