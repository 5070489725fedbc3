import { expect, it } from 'vitest';
import { sampleMembers, sampleRow, sampleStatus } from '../sample';
import { type Divergence, nextDivergence } from './divergence';

/** The answers at that second, each written as `index:revision`. */
function poll(second: number, ...answers: readonly string[]) {
  const at = new Date(second * 1000).toISOString();
  return sampleMembers(
    answers.map((answer, member) => {
      const [raftIndex = '', revision = ''] = answer.split(':');
      const status = sampleStatus(member, { raftIndex, raftAppliedIndex: raftIndex, revision });
      return sampleRow(member, { at, status });
    }),
  );
}

const once = poll(1, '9:12', '9:7');
const twice = [once, poll(2, '9:12', '9:7')];

it.each([
  ['the same different revisions twice', true, twice],
  ['them once, however often that is reported', false, [once, once]],
  ['a revision that was read too early, twice', false, [once, poll(2, '10:13', '10:12')]],
  ['a member that is behind', false, [poll(1, '9:12', '4:7'), poll(2, '9:12', '4:7')]],
  ['a later write', true, [...twice, poll(3, '10:13', '9:7'), poll(4, '10:13', '10:8')]],
  ['a repair', false, [...twice, poll(3, '20:7', '20:7')]],
  ['a long time without a comparison', false, [...twice, poll(30, '99:90', '98:89')]],
])('after %s, the data is known to differ: %s', (_, isKnown, polls) => {
  expect(polls.reduce<Divergence | null>(nextDivergence, null)?.isConfirmed ?? false).toBe(isKnown);
});

it('a member with two endpoints is named once', () => {
  const twiceListed = { ...once, rows: [...once.rows, ...once.rows] };
  expect(nextDivergence(null, twiceListed)?.members.map(({ name }) => name)).toEqual(['n1', 'n2']);
});
