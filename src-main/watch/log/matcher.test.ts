import { create } from '@bufbuild/protobuf';
import type { EventFilter } from '@shared/contract/watch';
import { type Condition, keyChanges, noCondition } from '@shared/contract/watch-rules';
import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { EventSchema } from '../../etcd/gen/mvcc_pb';
import { asStored } from './decoder';
import { EventLog } from './event-log';
import { EventView } from './event-view';
import { fieldOf } from '../../base/search/json-field';
import { matcherOf } from './matcher';
import { patternOf } from '../../base/search/pattern';

const pod = (replicas: number) =>
  Buffer.from(JSON.stringify({ replicas, ports: [{ name: 'http' }], 'a.b': null }));
const event = (modRevision: bigint) =>
  create(EventSchema, {
    kv: { key: Buffer.from('/pods/a*'), value: pod(10), version: 2n, lease: -1n, modRevision },
    prevKv: { value: pod(3) },
  });

it.each<[Partial<Condition>, boolean]>([
  [{ key: '/*/a\\x2a' }, true],
  [{ key: '/pods/' }, false],
  [{ key: '/pods/[a-c]?' }, true],
  [{ key: '/pods/[!a]*' }, false],
  [{ field: 'replicas', test: 'matches', operand: '1[01]' }, true],
  [{ field: '$.replicas', test: 'is', operand: '10' }, true],
  [{ field: "$['ports'][0].name", test: 'is', operand: 'http' }, true],
  [{ field: '$replicas' }, false],
  [{ lease: 'ffffffffffffffff' }, true],
  [{ lease: 'any' }, true],
  [{ lease: 'none' }, false],
  [{ test: 'contains', operand: 'http' }, true],
  [{ test: 'below', operand: '1' }, false],
  [{ field: 'replicas', test: 'above', operand: '9' }, true],
  [{ field: 'replicas', test: 'isNot', operand: '10' }, false],
  [{ field: 'replicas', test: 'changed' }, true],
  [{ field: 'ports', test: 'changed' }, false],
  [{ field: '.ports[0].name', test: 'matches', operand: 'h*p' }, true],
  [{ field: '["a.b"]', test: 'is', operand: 'null' }, true],
  [{ field: '__proto__' }, false],
])('the condition %j is %s', (part, holds) => {
  const log = new EventLog();
  log.add([event(2n)], 0);
  const matches = matcherOf({ condition: { ...noCondition, ...part } }, asStored);
  expect([...log.span(0, 1)].map((entry) => matches?.(entry))).toEqual([holds]);
});

it.each(['9007199254740993', '1.0', '-2e+3'])(
  'the number %s in a field is read as it is written',
  (number) => {
    expect(fieldOf('id')(Buffer.from(`{"a\\"1":"2","id":${number}}`))?.toString()).toBe(number);
  },
);

it('a field is the one that JSON.parse finds, also in damaged JSON', () => {
  const name = fc.constantFrom('a', 'b', '0', '1');
  const scalar = fc.constantFrom('1', '-2.5e3', 'null', 'true', '"x y"', String.raw`"\"\u00e4]"`);
  const { whole } = fc.letrec<{ whole: string; value: string }>((tie) => ({
    whole: fc.oneof(
      fc.array(tie('value'), { maxLength: 3 }).map((items) => `[ ${items.join(',')}]`),
      fc
        .array(fc.tuple(name, tie('value')), { maxLength: 4 })
        .map((members) => `{${members.map(([key, value]) => `"${key}" : ${value}`).join(',\n')}}`),
    ),
    value: fc.oneof({ maxDepth: 3 }, scalar, tie('whole')),
  }));
  const damage = fc.option(fc.tuple(fc.nat(), fc.constantFrom('', ...Array.from(',:]}"\\0\n'))), { freq: 2 });
  const parsed = (text: string, path: readonly string[]): unknown => {
    try {
      return path.reduce<unknown>(
        (part, key) => (part instanceof Object ? Reflect.get(part, key) : undefined),
        JSON.parse(text),
      );
    } catch {
      return undefined;
    }
  };
  const numRuns = scaled(1500, 10_000);
  let fields = 0;
  fc.assert(
    fc.property(whole, damage, fc.array(name, { minLength: 1, maxLength: 3 }), (valid, harm, path) => {
      const at = (harm?.[0] ?? 0) % valid.length;
      const text = harm ? valid.slice(0, at) + harm[1] + valid.slice(at + 1) : valid;
      const [wanted, found] = [parsed(text, path), fieldOf(path.join('.'))(Buffer.from(text))?.toString()];
      if (found !== undefined) fields++;
      expect(found === undefined || typeof wanted === 'string' ? found : JSON.parse(found)).toEqual(wanted);
    }),
    { numRuns },
  );
  expect(fields).toBeGreaterThan(numRuns / 100);
});

it('a field is found at any depth, and without the blanks between its parts', () => {
  const deep = `${'['.repeat(200_000)}"a b"${']'.repeat(200_000)}`;
  expect(fieldOf('x')(Buffer.from(`{"x": [ 1.0,\n${deep} ]}`))?.toString()).toBe(`[1.0,${deep}]`);
});

it('a pattern agrees with its regular expression, and ends where that would not', () => {
  fc.assert(
    fc.property(
      fc.stringMatching(/^[ab*]{0,6}$/),
      fc.stringMatching(/^[ab]{0,6}$/),
      (pattern, text) =>
        patternOf(pattern)(Buffer.from(text)) === new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(text),
    ),
    { numRuns: scaled(300, 2000) },
  );
  expect(patternOf(`${'*a'.repeat(400)}*b*`)(Buffer.alloc(2 ** 20, 'a'))).toBe(false);
});

it('a transaction is one row, even when it comes in parts and the log drops its start', async () => {
  // With the clock stopped, the view takes each change in one slice.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const log = new EventLog({ events: 3, bytes: 1e9 });
  const view = new EventView(log, {
    search: new Uint8Array(0),
    within: 'any',
    changes: [...keyChanges],
    grouped: true,
  });
  const groups = () => view.rows(0, 9).map((row) => row.kind === 'event' && (row.group ?? row.seq));
  log.add([2n, 3n, 3n].map(event), 0);
  await expect.poll(groups).toEqual([0, { first: 1, count: 2 }]);
  log.add([3n, 4n].map(event), 0);
  await expect.poll(groups).toEqual([{ first: 1, count: 3 }, 4]);
});

const almost = `${'a'.repeat(500)}b${'a'.repeat(500)}`;

it.each<[string, Partial<EventFilter>]>([
  ['a search', { search: Buffer.from(almost) }],
  ['a condition', { condition: { ...noCondition, test: 'contains', operand: almost } }],
  ['a pattern', { condition: { ...noCondition, test: 'matches', operand: `*${almost}*` } }],
])('%s finds a long text without the search of Buffer, which is linear only up to 250 bytes', (_, filter) => {
  const searches = [vi.spyOn(Buffer.prototype, 'indexOf'), vi.spyOn(Buffer.prototype, 'includes')];
  onTestFinished(() => void vi.restoreAllMocks());
  const log = new EventLog();
  const same = 'a'.repeat(5000);
  for (const value of [same, same + almost])
    log.add([create(EventSchema, { kv: { key: Buffer.from('k'), value: Buffer.from(value) } })], 0);
  const matches = matcherOf(filter, asStored);
  expect([...log.span(0, 2)].map((entry) => matches?.(entry))).toEqual([false, true]);
  for (const search of searches) expect(search.mock.calls.flat()).not.toContainEqual(Buffer.from(almost));
});

it.each([
  ['running', true],
  ['état', true],
  ['Running', true],
  ['RUNNING', false],
])('a search ignores case unless it has a capital, so %s is found: %s', (search, isFound) => {
  const log = new EventLog();
  log.add([create(EventSchema, { kv: { key: Buffer.from('État'), value: Buffer.from('Running') } })], 0);
  const matches = matcherOf({ search: Buffer.from(search) }, asStored);
  expect([...log.span(0, 1)].map((entry) => matches?.(entry))).toEqual([isFound]);
});

it('a change whose previous value is unknown does not count as unchanged', () => {
  const log = new EventLog();
  log.add([create(EventSchema, { kv: event(2n).kv })], 0);
  const matches = matcherOf({ condition: { ...noCondition, test: 'changed' } }, asStored);
  expect([...log.span(0, 1)].map((entry) => matches?.(entry))).toEqual([true]);
});

it('integers of 64 bits are compared exactly', () => {
  const log = new EventLog();
  log.add([create(EventSchema, { kv: { value: Buffer.from('9007199254740993'), modRevision: 2n } })], 0);
  const matches = matcherOf(
    { condition: { ...noCondition, test: 'above', operand: '9007199254740992' } },
    asStored,
  );
  expect([...log.span(0, 1)].map((entry) => matches?.(entry))).toEqual([true]);
});
