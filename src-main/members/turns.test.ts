import { expect, it } from 'vitest';
import { answeredRow } from './rows.fixture';
import { Turns } from './turns';

const rows = ['a', 'b', 'c'].map((memberId) => answeredRow({ memberId }));

function cluster() {
  let now = 0;
  const turns = new Turns(() => now);
  turns.take(rows);
  const askedAt = (seconds: number, intervalMs = 1000) => {
    now = seconds * 1000;
    return rows
      .filter(({ endpoint }) => !turns.isResting(endpoint, intervalMs))
      .map(({ name }) => name.at(-1));
  };
  return { turns, askedAt };
}

it('the members of a quiet cluster take turns, whatever their round trips', () => {
  const { turns, askedAt } = cluster();
  expect(askedAt(9)).toEqual(['a', 'b', 'c']);
  turns.take(rows.map((row) => ({ ...row, roundTripMs: 3 })));
  expect([12, 13, 14, 15].map((seconds) => askedAt(seconds))).toEqual([['a'], ['b'], ['c'], ['a']]);
});

it('all members are asked again once one of them shows a write', () => {
  const { turns, askedAt } = cluster();
  askedAt(12);
  turns.take(rows.with(0, answeredRow({ revision: '2' })));
  expect(askedAt(13)).toEqual(['a', 'b', 'c']);
});

it('a long interval is not made longer', () => {
  expect(cluster().askedAt(60, 5000)).toEqual(['a', 'b', 'c']);
});
