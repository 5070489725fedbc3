import { expect, it } from 'vitest';
import { ForeignLogs, writerOf } from './foreign-logs';

const line = (msg: string, fields = {}) => JSON.stringify({ ts: '2026-12-24T10:00:00Z', msg, ...fields });

it('the name with which a node starts is read once, however many members its file has', () => {
  const logs = new ForeignLogs();
  for (let id = 1; id <= 32; id++) logs.take(0, 'etcd.log', line(`${id} became leader at term 2`));
  logs.take(0, 'etcd.log', line('starting an etcd server', { name: '32' }));
  let looks = 0;
  const writers = logs.lines.slice(-1).map((last) => {
    const record = {
      ...last.record,
      get fields() {
        looks++;
        return last.record.fields;
      },
    };
    return writerOf({ ...last, record }, logs.names());
  });
  expect([writers, looks]).toEqual([['32'], 1]);
});
