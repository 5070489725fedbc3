import { readFileSync } from 'node:fs';
import type { CheckId } from '@shared/contract/doctor';
import type { MemberStatus } from '@shared/contract/members';
import type { MemberSpace } from '@shared/contract/storage';
import { healthOf } from '@shared/health/health';
import { assert, expect, it } from 'vitest';
import { readScrape, type Scrape, valueOf } from '../etcd/metrics/scrape';
import { answeredRow } from '../members/rows.fixture';
import type { Facts } from './facts/facts';
import { exposedUrls } from './facts/security';
import { judge } from './judge';

/** Of a member of a sound cluster of three, half a minute after its start. */
const recorded = readFileSync(new URL('samples/metrics-3.6.18.txt', import.meta.url), 'utf8');

function scrapeOf(text: string, at: number): Scrape {
  const scrape = readScrape(text, at);
  assert(scrape);
  return scrape;
}

const STARTED = (valueOf(scrapeOf(recorded, 0), 'process_start_time_seconds') ?? 0) * 1000;
const [own = '', ...peers] = [...new Set(recorded.match(/(?<=(?:Local|Remote)=")\w+/g))];
const IDS = [own, ...peers];

type Change = (text: string) => string;

/** Adds to each line of a metric that `where` accepts. */
const plus =
  (name: string, more: number, where: (line: string) => boolean = () => true): Change =>
  (text) =>
    text.replace(new RegExp(`^(${name}(?:\\{.*\\})?) (\\S+)$`, 'gm'), (line, head: string, value: string) =>
      where(line) ? `${head} ${Number(value) + more}` : line,
    );

/** Adds observations of that many seconds to a histogram. */
const observed = (name: string, count: number, seconds: number) =>
  plus(`${name}_bucket`, count, (line) => !(Number(/le="([^"]+)"/.exec(line)?.[1]) < seconds));
const syncs = (count: number, seconds: number) =>
  observed('etcd_disk_wal_fsync_duration_seconds', count, seconds);
const calls = (code: string, count: number) =>
  plus('grpc_server_handled_total', count, (line) => line.includes(`"${code}"`));

interface Trouble {
  /** What happened before the first of two scrapes, which are a minute apart, and what happened between them. */
  readonly before?: readonly Change[];
  readonly between?: readonly Change[];
  readonly upMinutes?: number;
  /** Of the last member, in the first sample and in the second. */
  readonly earlier?: Partial<MemberStatus>;
  readonly status?: Partial<MemberStatus>;
  readonly space?: Partial<MemberSpace>;
  readonly more?: Partial<Facts>;
}

function factsOf({ before = [], between = [], upMinutes = 2, earlier, status, space, more }: Trouble): Facts {
  const now = STARTED + upMinutes * 60_000;
  const first = before.reduce((text, change) => change(text), recorded);
  const second = between.reduce((text, change) => change(text), first);
  const rowsWith = (last?: Partial<MemberStatus>) =>
    IDS.map((memberId) =>
      answeredRow({ memberId, leader: own, version: '3.6.18', ...(memberId === IDS.at(-1) && last) }),
    );
  const [rows, earlierRows] = [rowsWith(status), rowsWith(earlier ?? status)];
  const named = IDS.map((memberId) => ({
    memberId,
    name: `node ${memberId}`,
    endpoint: `http://${memberId}:2379`,
  }));
  const list = named.map((each) => ({ ...each, isLearner: false, peerUrls: [], clientUrls: [], node: null }));
  const leader = { memberId: own, name: `node ${own}`, term: '2' };
  const state = { rows, list, leader, clusters: null, isProxied: false };
  const health = healthOf(state);
  const reads = { serializable: { value: 1 }, linearizable: { value: 2 } };
  const sound = {
    isLeader: false,
    isLearner: false,
    size: 20_480,
    inUse: 16_384,
    quota: 2 ** 31,
    growth: null,
  };
  return {
    now,
    cluster: { ...state, health },
    members: health.members.map((member, at) => ({
      ...member,
      row: rows[at] ?? null,
      status: rows[at]?.status ?? null,
      earlier: earlierRows[at]?.status ?? null,
      answers: { list: { value: IDS }, reads, certificate: 'plain' },
    })),
    exposed: [],
    hasTls: false,
    skipsVerify: false,
    ownCertificates: { value: [] },
    gate: { value: 'none' },
    accounts: null,
    metrics: {
      value: named.map((each) => ({
        ...each,
        latest: scrapeOf(second, now),
        earlier: [scrapeOf(first, now - 60_000)],
        problem: null,
      })),
    },
    spaces: named.map((each) => ({ ...each, ...sound, quotaSource: 'status', ...space })),
    revisions: { value: { oldest: 1n, newest: 20n } },
    hashes: 'not-wanted',
    usage: null,
    ...more,
  };
}

function troublesOf(trouble: Trouble) {
  const found = judge(factsOf(trouble)).findings.filter(({ level }) => level !== 'ok');
  return Object.fromEntries(found.map(({ check, level }) => [check, level]));
}

const skipOf = (check: CheckId, trouble: Trouble) =>
  judge(factsOf(trouble)).skipped.find((each) => each.check === check)?.reason;
const elections = (count: number) => plus('etcd_server_leader_changes_seen_total', count);
const slowWatcher = plus('etcd_debugging_mvcc_slow_watcher_total', 1);
const hashed = (hashes: readonly number[], isMixed = false): Partial<Facts> => ({
  hashes: {
    value: {
      revision: '7',
      voters: 3,
      isMixed,
      hashes: hashes.map((hash, at) => ({ name: `node ${IDS[at]}`, hash })),
    },
  },
});
const growing = (hours: number) => ({
  growth: { bytesPerHour: 1e9, overMs: 600_000, fullInMs: hours * 3_600_000 },
});
const unapplied = (count: number) => ({ raftIndex: String(9 + count) });

it.each<[string, Trouble]>([
  ['nothing', {}],
  ['many quick syncs', { between: [syncs(1000, 0.001)] }],
  ['a few slow syncs', { between: [syncs(20, 2)] }],
  ['syncs that were a little slow long ago', { before: [syncs(1000, 0.05)] }],
  ['a few failed calls', { between: [calls('OK', 100), calls('Unavailable', 5)] }],
  ['three elections', { between: [elections(3)] }],
  ['a watcher that is catching up', { between: [slowWatcher] }],
  ['a burst of entries to apply', { earlier: {}, status: unapplied(2000) }],
  ['a member that has caught up', { earlier: { raftIndex: '5', raftAppliedIndex: '5' } }],
  ['slow growth', { space: growing(100) }],
  ['equal hashes', { more: hashed([1, 1, 1]) }],
])('a report is silent about %s', (_, trouble) => {
  expect(troublesOf(trouble)).toEqual({});
});

it.each<[CheckId, string, Trouble]>([
  ['log-sync', 'warning', { between: [syncs(200, 0.03)] }],
  ['log-sync', 'critical', { between: [syncs(200, 2)] }],
  ['log-sync', 'critical', { before: [syncs(200, 2)] }],
  ['commit', 'warning', { between: [observed('etcd_disk_backend_commit_duration_seconds', 200, 0.1)] }],
  ['round-trip', 'warning', { between: [observed('etcd_network_peer_round_trip_time_seconds', 4, 0.4)] }],
  ['slow-calls', 'critical', { between: [observed('grpc_server_handling_seconds', 200, 1)] }],
  ['failed-calls', 'warning', { between: [calls('OK', 1000), calls('Unavailable', 20)] }],
  ['failed-calls', 'critical', { between: [calls('OK', 100), calls('Unavailable', 20)] }],
  ['failed-proposals', 'warning', { between: [plus('etcd_server_proposals_failed_total', 400)] }],
  ['slow-watchers', 'warning', { before: [slowWatcher] }],
  ['open-files', 'warning', { before: [(text) => text.replace(/^os_fd_limit .*/m, 'os_fd_limit 1')] }],
  ['elections', 'warning', { between: [elections(4)], upMinutes: 600 }],
  ['lag', 'warning', { status: { raftIndex: '5', raftAppliedIndex: '5' } }],
  ['apply', 'warning', { status: unapplied(2000) }],
  ['apply', 'critical', { status: unapplied(5000) }],
  ['growth', 'warning', { space: growing(3) }],
  ['free-space', 'warning', { space: { size: 5e8, inUse: 1e8 } }],
  ['quota', 'warning', { space: { size: 0.85 * 2 ** 31, inUse: 0.85 * 2 ** 31 } }],
  ['quota', 'unknown', { space: { quotaSource: 'assumed' } }],
  ['hashes', 'critical', { more: hashed([1, 1, 2]) }],
  ['hashes', 'unknown', { more: hashed([1, 1, 2], true) }],
  ['hashes', 'unknown', { more: hashed([1, 1]) }],
  ['alarms', 'critical', { status: { errors: ['memberID:10 alarm:CORRUPT '] } }],
  ['leader', 'warning', { status: { leader: 'f' } }],
])('the check %s alone finds a level of %s (%#)', (check, level, trouble) => {
  expect(troublesOf(trouble)).toEqual({ [check]: level });
});

it('what has too few samples, or was watched too briefly, is left out and not called good', () => {
  expect(skipOf('log-sync', { between: [syncs(20, 2)] })).toBe('fewSamples');
  expect(skipOf('elections', { before: [elections(9)], upMinutes: 600 })).toBe('tooShort');
  expect(skipOf('hashes', {})).toBe('onRequest');
});

const evidenceOf = (check: CheckId, trouble: Trouble) =>
  judge(factsOf(trouble)).findings.find((each) => each.check === check)?.evidence ?? [];

it.each<[CheckId, string, Trouble]>([
  ['log-sync', 'overAdvisedSinceStart', { before: [syncs(1000, 0.05)] }],
  ['failed-calls', 'fewFailedCalls', { between: [calls('OK', 100), calls('Unavailable', 5)] }],
  ['slow-watchers', 'catchingUp', { between: [slowWatcher] }],
  ['apply', 'burst', { earlier: {}, status: unapplied(2000) }],
])('the check %s says why a figure over its limit passes', (check, kind, trouble) => {
  expect(evidenceOf(check, trouble).at(-1)).toMatchObject({ level: 'ok', kind });
});

it.each([
  [100, 3, 97],
  [100, 90, undefined],
  [81, 79, undefined],
  [200, 120, undefined],
  [50, 3, undefined],
])('of a quota of 100, a file of %d with %d in use needs only %s freed', (size, inUse, free) => {
  expect(evidenceOf('quota', { space: { size, inUse, quota: 100 } })[0]?.freeBytes).toBe(free);
});

it('a full database has no forecast', () => {
  expect(skipOf('growth', { space: { ...growing(0), size: 2 ** 31 } })).toBe('full');
  const status = { errors: ['memberID:10 alarm:NOSPACE '] };
  expect(skipOf('growth', { space: growing(1), status })).toBe('full');
});

it('without metrics, each check that needs them is unknown', () => {
  const failure = { code: 'DEADLINE_EXCEEDED', data: { endpoint: '', afterMs: 1 } } as const;
  const found = troublesOf({ more: { metrics: { failure } } });
  expect(Object.keys(found)).toHaveLength(10);
  expect(new Set(Object.values(found))).toEqual(new Set(['unknown']));
});

it('beside a dead member the others are judged, and it is never called good', () => {
  const facts = factsOf({});
  assert(facts.metrics && 'value' in facts.metrics);
  const members = facts.members.map((member) =>
    member.id === IDS.at(-1)
      ? { ...member, isUp: false, status: null, earlier: null, answers: null }
      : member,
  );
  const trouble = { more: { members, metrics: { value: facts.metrics.value.slice(0, -1) } } };
  expect(troublesOf(trouble)).toEqual({ reachable: 'warning' });
  expect(evidenceOf('quota', trouble).map(({ level }) => level)).toEqual(['ok', 'ok', 'unknown']);
  expect(skipOf('log-sync', trouble)).toBe('fewSamples');
});

it('members that list each other differently are critical', () => {
  const facts = factsOf({});
  const members = facts.members.map((member, at) =>
    at === 0 && member.answers
      ? { ...member, answers: { ...member.answers, list: { value: [own] } } }
      : member,
  );
  expect(troublesOf({ more: { members } })).toEqual({ agreement: 'critical' });
});

it.each([
  ['http://127.0.0.1:2379', 'http://localhost:2379', false, []],
  ['http://[::1]:2379', 'unix:///run/etcd.sock', false, []],
  ['http://127.0.0.1:2379', 'http://localhost:2379', true, ['http://127.0.0.1:2379']],
  ['http://127.0.0.1:2379', 'http://10.0.0.5:2379', false, ['http://10.0.0.5:2379']],
  ['http://127.example.com:2379', 'http://localhost:2379', false, ['http://127.example.com:2379']],
])(
  'of %s, which advertises %s (routed: %s), the network reaches %j',
  (endpoint, advertised, isRouted, exposed) => {
    const { cluster } = factsOf({});
    const list = cluster.list?.map((member) => ({ ...member, clientUrls: [advertised] })) ?? null;
    expect(exposedUrls({ ...cluster, list, rows: [{ ...answeredRow({}), endpoint }] }, isRouted)).toEqual(
      exposed,
    );
  },
);
