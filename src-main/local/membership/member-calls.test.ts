import type { LastingFault } from '@shared/contract/links';
import { expect, it } from 'vitest';
import { Failure } from '../../base/failure';
import type { LocalNode } from '../node/node';
import { MemberCalls } from './member-calls';
import type { MembershipContext } from './context';

const running = { name: 'n3', process: { pausedSince: null }, record: {} };
const cutOff = (node: string): Pick<LastingFault, 'fault'> => ({ fault: { kind: 'cut-off', node } });

/** Whether a change of n1 waits after `failure`, while n2 serves and n3 is `third`. */
function mayPass(failure: Failure, third: object, faults: readonly object[]): boolean {
  const changed = { ...running, name: 'n1' } as unknown as LocalNode;
  const cluster = {
    nodes: [changed, { ...running, name: 'n2', serves: true }, third],
    links: { faults },
  } as unknown as MembershipContext;
  return new MemberCalls(cluster).mayPass(failure, changed);
}

it.each([
  ['runs', true, running, []],
  ['is down', false, { ...running, process: null }, []],
  ['is paused', false, { ...running, process: { pausedSince: 'now' } }, []],
  ['is a learner', false, { ...running, record: { isLearner: true } }, []],
  ['is cut off', false, running, [cutOff('n3')]],
  ['runs while the leaving one is cut off', true, running, [cutOff('n1')]],
])('a removal waits for a needed node that %s: %s', (_, waits, needed, faults) => {
  const failure = new Failure('QUORUM_NEEDS_NODE', { node: 'n1', left: 1, needed: 2 });
  expect(mayPass(failure, needed, faults)).toBe(waits);
});

it.each([
  ['serves', true, { ...running, serves: true }, []],
  ['runs but knows no leader yet', true, running, []],
  ['is down but still has to join', true, { ...running, process: null, record: { joins: 'voter' } }, []],
  ['is down', false, { ...running, process: null }, []],
  ['is paused', false, { ...running, process: { pausedSince: 'now' } }, []],
  ['is cut off', false, running, [cutOff('n3')]],
])('a join waits for the members to connect when one %s: %s', (_, waits, member, faults) => {
  const failure = new Failure('MEMBERS_NOT_CONNECTED', { endpoint: 'http://127.0.0.1:2379' });
  expect(mayPass(failure, member, faults)).toBe(waits);
});
