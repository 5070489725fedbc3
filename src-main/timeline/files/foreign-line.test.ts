import { expect, it } from 'vitest';
import { foreignRecords } from './foreign-line';

const AROUND = Date.parse('2020-12-30');
const read = (text: string) => foreignRecords(text, AROUND);
const local = (time: string) => new Date(time).toISOString().replace('Z', '000Z');
const message = 'a became leader at term 2';

it('the name of a host in the journal is no longer than a prefix can be', () => {
  const MESSAGE = '{"ts":"2026-12-24T10:00:00Z","msg":"compacted"}';
  expect(read(JSON.stringify({ _HOSTNAME: 'h'.repeat(17_000), MESSAGE }))[0]?.source).toHaveLength(400);
});

it.each<[what: string, line: string, source: string, at: string]>([
  ['etcd 3.3', `2020-12-24 10:00:00.250000 I | raft: ${message}`, '', local('2020-12-24T10:00:00.250')],
  ['etcd 3.4', `raft2020/12/24 10:00:00 INFO: ${message}\r`, '', local('2020-12-24T10:00:00')],
  ['systemd', `Dec 24 10:00:00 db-1 etcd[7]: ${message}`, 'db-1', local('2020-12-24T10:00:00')],
  [
    'systemd after New Year',
    `Jan  2 10:00:00.5 db-1 etcd: ${message}`,
    'db-1',
    local('2021-01-02T10:00:00.500'),
  ],
  [
    'journalctl -o short-iso',
    `2020-12-24T10:00:00+0100 db-1 etcd[7]: ${message}`,
    'db-1',
    '2020-12-24T09:00:00.000000Z',
  ],
  [
    'journalctl -o json',
    JSON.stringify({
      __REALTIME_TIMESTAMP: '1608804000000001',
      _HOSTNAME: 'db-1',
      SYSLOG_IDENTIFIER: 'etcd',
      MESSAGE: message,
    }),
    'db-1',
    '2020-12-24T10:00:00.000001Z',
  ],
  [
    'Docker',
    JSON.stringify({ log: `raft2020/12/24 10:00:00 INFO: ${message}\n`, time: '2020-12-24T10:00:00.75Z' }),
    '',
    '2020-12-24T10:00:00.750000Z',
  ],
])('plain text is read as %s writes it', (_what, line, source, at) => {
  expect(read(line)).toMatchObject([{ source, record: { at, message }, isCut: false }]);
});

it('joined lines of plain text are read one by one', () => {
  const records = read(`2020-12-24 10:00:00.250000 W | wal: slow raft2020/12/24 10:00:00 INFO: ${message}`);
  expect(records.map(({ record }) => [record.level, record.message])).toEqual([
    ['warn', 'slow'],
    ['info', message],
  ]);
});

it('plain text is cut if it ends as a pager ends it', () => {
  const isCut = (text: string) => read(`Dec 24 10:00:00 db-1 etcd[7]: ${text}`)[0]?.isCut;
  expect(['a became leader at te>', 'error: <nil>'].map(isCut)).toEqual([true, false]);
});
