import { expect, it } from 'vitest';
import { quorumAfter } from './quorum-effect';
import { memberIds, sampleList, sampleMembers, sampleRow, unreachable } from './sample.fixture';

const list = sampleList('n1', 'n2', 'n3');
const withLearner = list.map((member) => ({ ...member, isLearner: member.name === 'n3' }));
const rows = {
  'all answer': [sampleRow(0), sampleRow(1), sampleRow(2)],
  'n2 is down': [sampleRow(0), sampleRow(1, unreachable), sampleRow(2)],
  'only n1 is asked': [sampleRow(0)],
  'only n2 is asked': [sampleRow(1)],
};

it.each([
  ['remove', 'all answer', list, { kind: 'held', voters: 2, needed: 2 }],
  ['remove', 'n2 is down', list, { kind: 'lost', up: 1, needed: 2 }],
  ['remove', 'only n1 is asked', list, { kind: 'unsure', up: 1, unknown: 1 }],
  ['remove', 'only n2 is asked', list, { kind: 'held', up: 2 }],
  ['update', 'all answer', list, { kind: 'held', voters: 3, up: 2 }],
  ['update', 'n2 is down', list, { kind: 'lost', voters: 3, up: 1 }],
  ['promote', 'only n1 is asked', withLearner, { kind: 'unsure', voters: 3, needed: 2 }],
] as const)('the quorum after a %s of n3 while %s', (change, asked, members, expected) => {
  const { health } = sampleMembers(rows[asked], { list: members });
  expect(quorumAfter(change, memberIds[2], health, members)).toMatchObject(expected);
});
