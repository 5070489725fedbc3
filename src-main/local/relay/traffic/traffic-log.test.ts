import type { MessageInitShape } from '@bufbuild/protobuf';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as lease from '../../../etcd/gen/lease_pb';
import * as watch from '../../../etcd/gen/watch_pb';
import {
  base64,
  begin,
  data,
  followed,
  goAway,
  message,
  reset,
  tapOn,
  trailers,
} from './conversation.fixture';
import { TrafficLog } from './traffic-log';

const create = (key: string, more: MessageInitShape<typeof watch.WatchCreateRequestSchema> = {}) =>
  data(
    1,
    message(watch.WatchRequestSchema, {
      requestUnion: { case: 'createRequest', value: { key: Buffer.from(key), ...more } },
    }),
  );
const cancel = (watchId: bigint) =>
  data(1, message(watch.WatchRequestSchema, { requestUnion: { case: 'cancelRequest', value: { watchId } } }));
const answer = (revision: bigint, more: MessageInitShape<typeof watch.WatchResponseSchema>) =>
  data(1, message(watch.WatchResponseSchema, { header: { revision }, ...more }));
const renew = (stream: number, id: bigint) =>
  data(stream, message(lease.LeaseKeepAliveRequestSchema, { ID: id }));
const renewed = (stream: number, ttl: bigint) =>
  data(stream, message(lease.LeaseKeepAliveResponseSchema, { TTL: ttl }));
const all = (...frames: Buffer[]) => Buffer.concat(frames);

describe('watches', () => {
  it('are matched with their answers, and end in each way', () => {
    const { tap, news } = followed();
    tap.sent(all(begin(1, 'Watch'), create('cancelled'), create('chosen', { watchId: 77n, filters: [1] })));
    tap.sent(all(create('refused'), create('compacted', { startRevision: 2n })));
    tap.sent(all(create('early', { watchId: 5n }), cancel(5n), create('unanswered')));
    tap.received(all(answer(10n, { created: true }), answer(11n, { created: true, watchId: 77n })));
    tap.received(answer(11n, { created: true, canceled: true, watchId: -1n, cancelReason: 'denied' }));
    tap.received(
      all(answer(11n, { created: true, watchId: 1n }), answer(11n, { created: true, watchId: 5n })),
    );
    tap.received(answer(0n, { canceled: true, watchId: 1n, compactRevision: 9n }));
    tap.received(answer(12n, { events: [{ kv: { value: Buffer.alloc(9000) } }] }));
    tap.sent(cancel(0n));
    tap.received(all(answer(13n, { watchId: -1n }), answer(14n, { watchId: 77n, fragment: true })));
    tap.received(trailers(1, 14));

    const { watches, calls } = news.take();
    expect(watches).toMatchObject([
      { key: base64('cancelled'), createdRevision: '10', lastRevision: '12', end: { by: 'client' } },
      { filters: ['delete'], createdRevision: '11', lastRevision: '13', end: { by: 'lost' } },
      { createdRevision: null, end: { by: 'server' } },
      { startRevision: '2', lastRevision: null, end: { by: 'compaction' } },
      { end: { by: 'client' } },
      { createdRevision: null, end: { by: 'lost' } },
    ]);
    expect(calls.map(({ status }) => status)).toEqual([0, 0, 9, 0, 0, 14]);
    expect(calls[2]?.message).toBe('denied');
  });

  it('of a client that has said goodbye are not lost with their node', () => {
    const { tap, news } = followed();
    tap.sent(all(begin(1, 'Watch'), create('a'), goAway(0)));
    tap.end('node');
    expect(news.take().watches).toMatchObject([{ end: { by: 'client' } }]);
  });

  it.each([
    ['client', 'client', []],
    ['node', 'lost', ['lost']],
    ['fault', 'lost', ['lost']],
  ] as const)('on a connection that the %s ends count as %s', (closedBy, by, failures) => {
    const { tap, news } = followed();
    tap.sent(all(begin(1, 'Watch'), create('a')));
    tap.received(answer(1n, { created: true }));
    news.take();
    tap.end(closedBy);
    expect(news.take()).toMatchObject({
      watches: [{ end: { by } }],
      calls: failures.map((status) => ({ method: 'Watch', key: null, status })),
    });
  });
});

describe('a log', () => {
  it('that nobody followed knows the leases and the counts, but no calls', () => {
    const log = new TrafficLog();
    const [one, other] = [tapOn(log), tapOn(log)];
    one.sent(all(begin(1, 'LeaseKeepAlive'), renew(1, -2n), renew(1, 16n), renew(1, -2n), begin(3, 'Put')));
    one.received(all(renewed(1, 30n), renewed(1, 0n), trailers(3, 0)));
    other.sent(all(begin(1, 'LeaseRevoke'), data(1, message(lease.LeaseRevokeRequestSchema, { ID: 16n }))));
    expect(log.follow().take()).toMatchObject({
      connections: [{ calls: { LeaseKeepAlive: 1, Put: 1 } }, { calls: { LeaseRevoke: 1 } }],
      leases: [
        { lease: 'fffffffffffffffe', ttl: 30, renewals: 2, revokedAt: null },
        { lease: '10', ttl: 0, renewals: 1, revokedAt: expect.any(Number) as number },
      ],
      calls: [],
    });
  });

  it('tells each follower only what has changed, and counts the calls that it leaves out', () => {
    const { log, tap, news } = followed();
    const other = log.follow();
    news.take();
    expect(news.take().connections).toEqual([]);
    for (let stream = 1; stream < 20_010; stream += 2) tap.sent(all(begin(stream, 'Put'), reset(stream)));
    for (const { calls, skipped } of [news.take(), other.take()])
      expect([calls.length, skipped]).toEqual([10_000, 5]);
    expect(news.take()).toMatchObject({ calls: [], skipped: 0 });
  });

  it('remembers only so much of what has ended, and only for minutes', () => {
    const log = new TrafficLog();
    const tap = tapOn(log);
    tap.sent(all(begin(1, 'Watch'), create('open'), begin(3, 'LeaseKeepAlive'), renew(3, 1n), renew(3, 2n)));
    tap.received(all(answer(1n, { created: true }), renewed(3, 5n), renewed(3, 3600n)));
    const short = all(begin(1, 'Watch'), create('short'));
    for (let count = 0; count < 10_100; count++) {
      const each = tapOn(log);
      each.sent(short);
      each.end('client');
    }
    const counts = () => {
      const { connections, watches, leases } = log.follow().take();
      return [connections.length, watches.length, leases.length];
    };
    log.forgetOld();
    expect(counts()).toEqual([10_001, 10_001, 2]);
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 6 * 60_000);
    onTestFinished(() => clock.mockRestore());
    log.forgetOld();
    expect(counts()).toEqual([1, 1, 1]);
  });
});
