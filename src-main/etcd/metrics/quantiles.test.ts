import { expect, it } from 'vitest';
import { callsBetween } from './calls';
import { peerRoundTrips, quantile } from './quantiles';
import { buckets, scrapeAt } from './scrape.fixture';

const SYNC = 'etcd_disk_wal_fsync_duration_seconds';
const syncs = (at: number, [a = 0, b = 0, c = 0, d = 0, all = 0]: readonly number[], started = 1) =>
  scrapeAt(at, [
    `process_start_time_seconds ${started}`,
    ...buckets(SYNC, { '0.001': a, '0.002': b, '0.004': c, '0.008': d, '+Inf': all }),
  ]);
const earlier = syncs(0, [10, 20, 30, 40, 40]);

// Between the scrapes: 80 syncs up to 1 ms, 80 up to 2 ms, 32 up to 4 ms, and 8 up to 8 ms.
it.each([
  // The 50th of 200 is 50/80 of the way from 0 to 1 ms.
  [0.25, 0.000625],
  // The 100th is 20/80 of the way from 1 to 2 ms.
  [0.5, 0.00125],
  // The 198th is 6/8 of the way from 4 to 8 ms.
  [0.99, 0.007],
])('the quantile %s of a worked case is %s s', (share, seconds) => {
  const found = quantile(share, earlier, syncs(5, [90, 180, 222, 240, 240]), SYNC);
  expect(found).toMatchObject({ samples: 200, isAbove: false });
  expect(found?.value).toBeCloseTo(seconds, 12);
});

it('a quantile beyond the last bound says so', () => {
  expect(quantile(0.99, earlier, syncs(5, [10, 20, 30, 40, 45]), SYNC)).toEqual({
    value: 0.008,
    isAbove: true,
    samples: 5,
  });
});

it.each([
  ['nothing was observed', syncs(5, [10, 20, 30, 40, 40])],
  ['a count fell', syncs(5, [1, 50, 50, 50, 50])],
  ['the member restarted and has counted more since', syncs(5, [90, 180, 222, 240, 240], 2)],
])('there is no quantile when %s', (_, later) => {
  expect(quantile(0.99, earlier, later, SYNC)).toBeNull();
});

it('keeps the round trips to two peers apart', () => {
  const name = 'etcd_network_peer_round_trip_time_seconds';
  const scrape = scrapeAt(0, [
    ...buckets(name, { '0.1': 1000, '0.2': 1000, '+Inf': 1000 }, 'To="b2",'),
    ...buckets(name, { '0.1': 0, '0.2': 4, '+Inf': 4 }, 'To="c3",'),
  ]);
  const trips = peerRoundTrips(null, scrape).map(({ peer, value }) => `${peer} ${value.toFixed(3)}`);
  expect(trips).toEqual(['c3 0.199', 'b2 0.099']);
});

it('counts as failed neither the end of a watch nor a mistake of the caller', () => {
  const calls = (code: string, type: string, count: number) =>
    `grpc_server_handled_total{grpc_code="${code}",grpc_type="${type}"} ${count}`;
  const later = scrapeAt(5, [
    ...[calls('OK', 'unary', 90), calls('NotFound', 'unary', 7)],
    ...[calls('Unavailable', 'unary', 3), calls('Unavailable', 'bidi_stream', 50)],
  ]);
  expect(callsBetween(scrapeAt(0, [calls('OK', 'unary', 0)]), later)).toEqual({ all: 100, failed: 3 });
});
