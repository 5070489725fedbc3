import { describe, expect, it } from 'vitest';
import { contradictionsIn, missingKeys } from './check';
import type { HistoryLine } from './history';

/** An operation on `k` that takes 10 ms. */
function line(
  operation: 'get' | 'put',
  value: string | null,
  { at, revision, outcome = 'ok' }: { at: number; revision?: number; outcome?: HistoryLine['outcome'] },
): HistoryLine {
  return {
    client: 0,
    endpoint: 'http://n1',
    operation,
    key: 'k',
    value,
    sentAt: at,
    answeredAt: at + 10,
    outcome,
    revision: revision === undefined ? null : String(revision),
    failure: outcome === 'ok' ? null : 'DEADLINE_EXCEEDED',
  };
}

const first = line('put', 'a', { at: 0, revision: 2 });
const second = line('put', 'b', { at: 20, revision: 3 });
const lost = line('put', 'u', { at: 40, outcome: 'unknown' });
const sees = (value: string | null, at: number, revision = 4) => line('get', value, { at, revision });

describe('a history is as etcd promises', () => {
  it.each([
    ['reads see the latest value', [sees(null, -20, 1), first, sees('a', 12, 2), second, sees('b', 60)]],
    [
      'operations at the same time have any order',
      [line('put', 'x', { at: 5, revision: 2 }), line('put', 'y', { at: 0, revision: 3 })],
    ],
    ['a write without an answer did not happen', [first, second, lost, sees('b', 60, 3)]],
    ['a write without an answer happened', [first, second, lost, sees('b', 60, 3), sees('u', 80)]],
    ['an old read is answered late', [first, second, { ...sees('a', 15, 2), answeredAt: 90 }]],
  ])('when %s', (_, lines) => {
    expect(contradictionsIn(lines)).toEqual([]);
  });
});

describe('a history contradicts itself', () => {
  it.each([
    ['a read sees an older value', [first, second], sees('a', 60, 3)],
    ['a read sees an older revision', [first, second], sees('a', 60, 2)],
    ['a write is gone', [first, second], sees(null, 60)],
    ['a write that failed has happened', [first, { ...lost, outcome: 'failed' as const }], sees('u', 60)],
    [
      'a write without an answer happens twice',
      [first, lost, sees('u', 60, 3), line('put', 'c', { at: 80, revision: 4 })],
      sees('u', 100, 5),
    ],
    ['a read goes back behind a write without an answer', [first, lost, sees('u', 60, 3)], sees('a', 80, 3)],
    ['two writes have one revision', [first], line('put', 'b', { at: 20, revision: 2 })],
    ['the revision goes back', [first, second], line('put', 'c', { at: 40, revision: 1 })],
  ])('when %s', (_, before, wrong) => {
    expect(contradictionsIn([...before, wrong])).toEqual([wrong]);
  });
});

it('a key misses its last write when it is gone or older', () => {
  const latest = new Map([
    ['kept', 5n],
    ['newer', 5n],
    ['older', 5n],
    ['gone', 5n],
  ]);
  expect(
    missingKeys(
      latest,
      new Map([
        ['kept', 5n],
        ['newer', 6n],
        ['older', 4n],
      ]),
    ),
  ).toEqual(['older', 'gone']);
});
