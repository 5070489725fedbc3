import { expect, it } from 'vitest';
import { buckets, scrapeAt } from '../etcd/metrics/scrape.fixture';
import type { MemberMetrics } from './scraper';
import { verdictOf } from './verdicts';

function member(name: string, lines: readonly string[]): MemberMetrics {
  return {
    memberId: name,
    name,
    endpoint: null,
    latest: scrapeAt(60, lines),
    earlier: [scrapeAt(0)],
    problem: null,
  };
}

/** That many syncs, all between half of `bound` and `bound`. */
const syncs = (count: number, bound: number) =>
  buckets('etcd_disk_wal_fsync_duration_seconds', { [bound / 2]: 0, [bound]: count, '+Inf': count });

it.each([
  [0.008, 'ok', 0.01],
  [0.064, 'advised', 0.01],
  [0.512, 'warning', 0.5],
  [2.048, 'critical', 1],
])('syncs of up to %s s on the worst member are %s', (bound, level, limit) => {
  const members = [member('n1', syncs(100, 0.002)), member('n2', syncs(100, bound))];
  expect(verdictOf('logSync', members)).toMatchObject({ member: 'n2', level, limit, unjudged: [] });
});

it('does not judge a disk by a few samples', () => {
  const slow = member('n2', syncs(99, 2.048));
  expect(verdictOf('logSync', [slow])).toEqual({ kind: 'few', samples: 99, needed: 100 });
  expect(verdictOf('logSync', [member('n1', syncs(100, 0.002)), slow])).toMatchObject({
    member: 'n1',
    unjudged: ['n2'],
  });
});

it.each([
  [100, { kind: 'judged', value: 0.85, level: 'warning' }],
  [-1, { kind: 'unreported' }],
])('judges the size by a quota of %s', (quota, verdict) => {
  const lines = ['etcd_mvcc_db_total_size_in_bytes 85', `etcd_server_quota_backend_bytes ${quota}`];
  expect(verdictOf('size', [member('n1', lines)])).toMatchObject(verdict);
});
