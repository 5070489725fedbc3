import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { EventSchema } from '../../etcd/gen/mvcc_pb';
import { EventLog } from '../log/event-log';
import { jsonLine } from './json-line';

it('a line escapes what a terminal would act on, and loses nothing', () => {
  const text = 'a\u009b2J\u202eb\u007f';
  const log = new EventLog({ events: 100, bytes: 1e9 });
  const kv = { key: Buffer.from(text), value: Buffer.from(text), modRevision: 1n, version: 1n };
  log.add([create(EventSchema, { kv })], 0);
  const line = [...log.span(log.first, log.end)].flatMap((entry) => [...jsonLine(entry)]).join('');
  expect(line).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(line)).toMatchObject({ key: text, value: text });
});
