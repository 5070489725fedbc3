import { expect, it } from 'vitest';
import { forgetsLearners, losesDeletions } from './known-bugs';

it.each([
  ['3.4.35', true, true],
  ['3.4.36', false, true],
  ['3.5.30', false, true],
  ['3.5.31', false, false],
  ['3.6.11', false, true],
  ['3.6.12', false, false],
  ['3.7.0', false, false],
  ['', false, false],
])('etcd %j loses deletions: %s; forgets learners: %s', (version, loses, forgets) => {
  expect([losesDeletions(version), forgetsLearners(version)]).toEqual([loses, forgets]);
});
