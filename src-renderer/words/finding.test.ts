import type { FindingEvidence } from '@shared/contract/client-findings';
import { expect, it } from 'vitest';
import { findingWords } from './finding';

const at = '2026-01-02T03:04:05.678Z';
const keys = { kind: 'key', key: '/app/mode', end: '' } as const;
const gap = { kind: 'missed-revisions', keys, lostAt: at, revision: '40', resumedAt: '46' } as const;
const missed = { first: '41', last: '44', changes: 2, isPartial: false };
const oneMember = { kind: 'one-member', member: 'n1', members: 3, since: at } as const;

it.each<[string, string, FindingEvidence]>([
  [
    'Has connected to only one member so far',
    'to n1, one of 3 members',
    { ...oneMember, lostAt: null, strandedAt: null },
  ],
  [
    'Has connected to only one member so far',
    'It lost n1 at',
    { ...oneMember, lostAt: at, strandedAt: null },
  ],
  ['Connects to only one member', 'did not move to another', { ...oneMember, lostAt: at, strandedAt: at }],
  [
    'Its watch did not come back after the failover',
    'Its watch of /app/mode on n1',
    { kind: 'watch-lost', keys, member: 'n1', cause: 'lost', lostAt: at, revision: '40' },
  ],
  [
    'Resumed its watch from now, and missed revisions 41 to 44',
    '2 changes',
    { ...gap, isFromNow: true, missed },
  ],
  [
    'Resumed its watch too late, and missed revision 41',
    '1 change in between. There may be more.',
    { ...gap, isFromNow: false, missed: { first: '41', last: '41', changes: 1, isPartial: true } },
  ],
  [
    'Resumed its watch from now, and may have missed changes',
    'compacted',
    { ...gap, isFromNow: true, missed: null },
  ],
  [
    'Stopped renewing its lease',
    'lease 0000000000000abc',
    { kind: 'lease-not-renewed', lease: 'abc', ttl: 5, lastRenewedAt: at, isAfterFailure: true },
  ],
  [
    'Polls /app/mode 20 times a second instead of watching',
    '120 times in 6 s',
    { kind: 'polling', keys, reads: 120, forMs: 6000 },
  ],
])('a finding says: %s', (title, part, evidence) => {
  const process = { pid: 1, name: 'node app.js' };
  const words = findingWords({ id: '1', process, evidence, others: 2, foundAt: at, resolvedAt: null });
  expect(words.title).toBe(title);
  expect(words.evidence).toContain(part);
  expect(words.evidence).toMatch(/\. There are 2 more such cases\.$/);
});
