import { expect, it } from 'vitest';
import { Failure } from '../../base/failure';
import type { LocalNode } from '../node/node';
import { MemberCalls } from './member-calls';
import type { MembersOf } from './membership';

const running = { process: { pausedSince: null }, record: {} };

it.each([
  ['runs', true, running, []],
  ['is down', false, { ...running, process: null }, []],
  ['is paused', false, { ...running, process: { pausedSince: 'now' } }, []],
  ['is a learner', false, { ...running, record: { isLearner: true } }, []],
  ['is cut off', false, running, [{ kind: 'cut-off', node: 'n3' }]],
])('a removal waits for a needed node that %s: %s', (_, waits, needed, faults) => {
  const leaving = { ...running } as unknown as LocalNode;
  const cluster = { nodes: [leaving, running, needed], links: { faults } } as unknown as MembersOf;
  const failure = new Failure('QUORUM_NEEDS_NODE', { node: 'n1', left: 1, needed: 2 });
  expect(new MemberCalls(cluster).mayPass(failure, leaving)).toBe(waits);
});
