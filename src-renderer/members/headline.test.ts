import type { Headline } from '@shared/contract/health';
import { expect, it } from 'vitest';
import { headlineLine } from './headline';
import { killed, sampleElection as elected } from './sample';

const unknown = (node: string) => ({ lost: { node, how: 'unknown' as const, at: killed.at }, afterMs: null });

it.each<[RegExp, Headline]>([
  [/^n3 was killed at .*; n1 took over 1\.34 s later \(term 7\)$/, elected],
  [/^n3 was killed at .*; n1 has led since /, { ...elected, afterMs: null }],
  [/^n1 has led since .* \(term 7\)$/, { ...elected, lost: null, afterMs: null }],
  [/^n3 stopped leading; n1 has led since /, { ...elected, ...unknown('n3') }],
  [/^n3 handed over to n1 at /, { ...elected, ...unknown('n3'), isHandover: true }],
  [/^n1 has led since /, { ...elected, ...unknown('n3'), isHandover: true, isSettled: true }],
  [/^n1 has led again since /, { ...elected, ...unknown('n1') }],
  [
    /^n3 had a higher term, which forced an election; n1 leads now/,
    { ...elected, ...unknown('n1'), forcedBy: 'n3' },
  ],
  [/^n3 was killed at .*; no quorum, writes are refused$/, { kind: 'no-leader', cause: elected.lost }],
  [/^You need to sign in$/, { kind: 'signIn' }],
  [/^Unreachable: no endpoint answers$/, { kind: 'unreachable' }],
  [/^These endpoints lead to different clusters$/, { kind: 'clusters' }],
])('a headline reads %s', (text, headline) => {
  expect(headlineLine(headline).text).toMatch(text);
});

it('the loss of a leader that is back is told only while the election is news', () => {
  const settled = { ...elected, isSettled: true };
  expect(headlineLine(settled, true).strong).toBe('1.34 s');
  expect(headlineLine(settled, false).text).toMatch(/^n1 has led since /);
});
