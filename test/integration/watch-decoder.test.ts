import { gzipSync } from 'node:zlib';
import { create } from '@bufbuild/protobuf';
import type { EventFilter } from '@shared/contract/watch';
import { type Condition, keyChanges, noCondition } from '@shared/contract/watch-rules';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { EventSchema } from '../../src-main/etcd/gen/mvcc_pb';
import { launcher } from '../../src-main/values/launcher.fixture';
import { Values } from '../../src-main/values/values';
import { Alerts } from '../../src-main/watch/readers/alerts';
import { summaries } from '../../src-main/watch/readers/summary';
import { decoderOf } from '../../src-main/watch/log/decoder';
import { EventLog } from '../../src-main/watch/log/event-log';
import { EventView } from '../../src-main/watch/log/event-view';
import { matcherOf } from '../../src-main/watch/log/matcher';
import { Rate } from '../../src-main/watch/log/rate';

const connection = { kind: 'local', cluster: 'c' } as const;
const values = new Values({ launcher, messageOf: () => null });
const decoder = decoderOf(values, connection);
afterAll(() => values.dispose());

const json = (replicas: number) => `{"replicas":${replicas},"image":"nginx"}`;
const yaml = (replicas: number) => `replicas: ${replicas}\nimage: nginx\n`;
const forms = (replicas: number) => [
  gzipSync(json(replicas)),
  json(replicas),
  btoa(json(replicas)),
  yaml(replicas),
  gzipSync(yaml(replicas)),
  Buffer.from(`\ufeff${json(replicas)}`, 'utf16le'),
];
const everything: EventFilter = { search: new Uint8Array(0), within: 'any', changes: [...keyChanges] };
const where = (part: Partial<Condition>) => ({ ...everything, condition: { ...noCondition, ...part } });
const scaledDown = where({ field: '$.replicas', test: 'is', operand: '0' });

function put(log: EventLog, value: string | Buffer, previous: string | Buffer = ''): void {
  const kv = { key: Buffer.from('k'), value: Buffer.from(value), version: 2n };
  log.add([create(EventSchema, { kv, prevKv: { value: Buffer.from(previous) } })], 0);
}

function rowsOf(log: EventLog, filter: EventFilter) {
  const view = new EventView(log, filter, decoder);
  onTestFinished(() => view.dispose());
  return () => view.rows(0, 99);
}

it('a filter and its summary find a field in each form of a value, in the order of the log', async () => {
  const log = new EventLog();
  for (const value of [...forms(3), ...forms(0)]) put(log, value);
  const rows = rowsOf(log, scaledDown);
  put(log, json(0));
  await expect.poll(() => rows().map(({ seq }) => seq)).toEqual([6, 7, 8, 9, 10, 11, 12]);
  const summary = await summaries({ log, decoder, rate: new Rate(() => 0) }, scaledDown).next();
  expect(summary.value).toMatchObject({ busiest: [{ changes: 7 }] });
});

it('an alert matches each form of a value, and fires for the first', async () => {
  const log = new EventLog();
  const alerts = new Alerts({ log, decoder, holdBack: vi.fn() }, vi.fn());
  onTestFinished(() => alerts.dispose());
  const { changes, condition } = scaledDown;
  const quiet = { quietSeconds: 600, notifies: false, sounds: false, command: '' };
  alerts.set('a', { name: 'a', changes, condition, ...quiet });
  for (const value of [...forms(3), ...forms(0)]) put(log, value);
  await expect.poll(() => alerts.infos).toMatchObject([{ matched: 6, fired: 1, last: { seq: 6 } }]);
});

const secret = (token: string) => gzipSync(`token: ${token}\n`);

it.each<[string, EventFilter, string | Buffer, boolean]>([
  ['a search in gzip', { ...everything, search: Buffer.from('nginx') }, gzipSync(json(0)), true],
  ['a search in base64', { ...everything, search: Buffer.from('nginx') }, btoa(json(0)), true],
  ['a search for what is not there', { ...everything, search: Buffer.from('redis') }, btoa(json(0)), false],
  ['"is" with the content', where({ test: 'is', operand: json(0) }), gzipSync(json(0)), true],
  ['"is" with the stored text', where({ test: 'is', operand: btoa(json(0)) }), btoa(json(0)), true],
  ['"is not" with the content', where({ test: 'isNot', operand: json(0) }), gzipSync(json(0)), false],
  ['"changed" for a secret field', where({ field: 'token', test: 'changed' }), secret('new'), true],
  ['"changed" for the same field', where({ field: 'token', test: 'changed' }), 'token: old', false],
  ['a field of damaged gzip', scaledDown, gzipSync(json(0)).subarray(0, 20), false],
])('%s', async (_, filter, value, holds) => {
  const log = new EventLog();
  put(log, value, secret('old'));
  const [entry] = log.span(0, 1);
  expect(entry && (await matcherOf(filter, decoder)?.(entry))).toBe(holds);
});

it('a row hides the secret by which a search has found it', async () => {
  const log = new EventLog();
  put(log, secret('hunter2'));
  const rows = rowsOf(log, { ...everything, search: Buffer.from('hunter2') });
  await expect.poll(rows).toMatchObject([{ value: { bytes: new TextEncoder().encode('••••••••') } }]);
});

it('nothing is decoded for a filter that does not ask about values', () => {
  const unused = { content: vi.fn(), field: vi.fn() };
  const log = new EventLog();
  put(log, gzipSync(json(0)));
  const matches = matcherOf({ ...where({ key: 'k' }), search: Buffer.from('x'), within: 'key' }, unused);
  expect([...log.span(0, 1)].map((entry) => matches?.(entry))).toEqual([false]);
  expect([...unused.content.mock.calls, ...unused.field.mock.calls]).toEqual([]);
});
