import { expect, it } from 'vitest';
import { History } from './history';

const key = (name: string, after = 'new') => ({ name, service: '', before: 'old', after });

it('the keys of one revision are one change, and a put of the same value is none', () => {
  const history = new History();
  history.add({ revision: '2', at: 1 }, key('a'));
  history.add({ revision: '2', at: 2 }, key('b'));
  history.add({ revision: '3', at: 3 }, key('c', 'old'));
  expect(history.changes).toEqual([{ revision: '2', at: 1, keys: [key('a'), key('b')] }]);
});

it('a key that changes twice in a merged change keeps its first value and lease', () => {
  const history = new History();
  const when = { revision: '9', at: 1 };
  history.add({ ...when, isSum: true }, { ...key('a', 'between'), lease: 'first' });
  history.add({ ...when, isSum: true }, key('b', 'between'));
  history.add(when, { ...key('a'), before: 'between', lease: 'second' });
  history.add(when, { ...key('b', 'old'), before: 'between' });
  expect(history.changes).toEqual([{ ...when, isSum: true, keys: [{ ...key('a'), lease: 'first' }] }]);
});

it('a key that comes and goes in a merged change leaves no change', () => {
  const history = new History();
  history.add({ revision: '9', at: 1 }, { ...key('a'), before: null });
  history.add({ revision: '9', at: 1 }, { ...key('a'), before: 'new', after: null, lease: '1' });
  expect(history.changes).toEqual([]);
});

it('a put of the same value on another lease is a change', () => {
  const history = new History();
  history.add({ revision: '2', at: 1 }, { ...key('a', 'old'), lease: null });
  expect(history.changes).toHaveLength(1);
});

it.each([
  [1, 100],
  [100_000, 2],
  [300_000, 1],
])('of changes with %d characters the latest %d are kept', (size, kept) => {
  const history = new History();
  for (let revision = 1; revision <= 150; revision++)
    history.add({ revision: String(revision), at: 0 }, key('a', 'x'.repeat(size)));
  expect(history.changes.map(({ revision }) => Number(revision))).toEqual(
    Array.from({ length: kept }, (_, back) => 150 - back),
  );
});

it.each([
  [1, true],
  [2 ** 18, false],
])('after a value of %i characters and another change, an earlier change is added: %s', (length, isAdded) => {
  const [history, earlier] = [new History(), new History()];
  earlier.add({ revision: '2', at: null }, key('a'));
  history.add({ revision: '3', at: 1 }, key('a', 'x'.repeat(length)));
  history.add({ revision: '4', at: 2 }, key('b'));
  history.addEarlier(earlier);
  expect(history.changes.map(({ revision }) => revision)).toEqual(isAdded ? ['4', '3', '2'] : ['4']);
});
