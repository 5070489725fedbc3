import type { Happening } from '@shared/contract/moments';
import type { Fact } from '@shared/contract/stories';
import { expect, it } from 'vitest';
import { originText } from './replay/origin';
import { sentenceOf } from './story/sentences';
import { wordsOf } from '../../words/happening';

it.each<[text: string, what: Happening]>([
  ['stands for election in term 3', { kind: 'became', role: 'candidate', term: '3' }],
  ['votes for itself', { kind: 'hears', ballot: 'vote', peer: 'n1', term: '3', granted: true }],
  ['gets the vote of n2', { kind: 'hears', ballot: 'vote', peer: 'n2', term: '3', granted: true }],
  [
    'refuses n2: it heard from the leader just now',
    { kind: 'votes', ballot: 'pre-vote', peer: 'n2', term: '2', refusal: 'hears-leader' },
  ],
  [
    'refuses n2: it is the leader itself',
    { kind: 'votes', ballot: 'vote', peer: 'n2', term: '2', refusal: 'leads' },
  ],
  [
    'cannot connect to n2: the connection is refused',
    { kind: 'cannot-connect', peer: 'n2', isRefused: true },
  ],
  ['no longer leads', { kind: 'lost', peer: 'n1', term: '3' }],
  ['reaches 2 of 4 other nodes', { kind: 'reaches', others: 2, of: 4, isCutOff: false }],
  ['is at least 1,200 entries behind', { kind: 'lags', entries: 1200 }],
  ['is killed', { kind: 'ends', how: 'killed' }],
])('a node %s', (text, what) => {
  expect(wordsOf({ node: 'n1', what, line: null })).toBe(text);
});

it('a recording of logs says that lines were cut off, and that its times are rough', () => {
  const counts = { skipped: 0, cut: 17, clusters: 1 };
  const recording = { id: '', path: '', recording: '', from: 0, to: 1 };
  const text = originText({
    ...recording,
    origin: { kind: 'logs', clocks: [], hasWholeSeconds: true, ...counts },
  });
  expect(text).toMatch(/^17 lines are cut off.*journalctl --no-pager.*whole seconds/);
});

it('only a log line proves an election; a status just shows who leads', () => {
  const what = { kind: 'became', role: 'leader', term: '3' } as const;
  expect(['became leader at term 3', null].map((line) => wordsOf({ node: 'n1', what, line }))).toEqual([
    'becomes the leader in term 3',
    'is the leader in term 3',
  ]);
});

it.each<[text: string, fact: Fact]>([
  ['n1 (leader, term 6) was killed at ', { kind: 'leaves', how: 'killed', led: '6' }],
  [
    'n1 stood for election in term 7 after 1.34 s, got 2 of 3 votes in 1.3 ms',
    { kind: 'wins', term: '7', after: 1.34e6, votes: 2, voters: 3, took: 1300 },
  ],
  ['n1 heard no heartbeat and asked for pre-votes.', { kind: 'notices', ballot: 'pre-vote', after: null }],
  [
    'With pre-votes, a node that cannot win an election does not raise its term',
    { kind: 'toppled', peer: 'n2', term: '2', hasPreVote: false },
  ],
  [
    'No write was acknowledged for 1.41 s. Meanwhile, 37 operations of the workload failed. No acknowledged write was lost.',
    { kind: 'clients', outage: 1.41e6, failed: 37, lost: 0 },
  ],
])('a story says: %s', (text, fact) => {
  expect(sentenceOf({ at: 0, node: 'n1', evidence: null, fact })).toContain(text);
});
