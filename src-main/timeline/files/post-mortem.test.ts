import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { isoOf } from '@shared/micros';
import { expect, it } from 'vitest';
import { momentsOf, wins } from '../../raft/moments.fixture';
import { postMortem } from './post-mortem';

const moments = momentsOf([...wins(1000, 'a', 'b', 2), ...wins(9000, 'b', 'c', 3)]);
const fileOf = (text: string, name = 'etcd.log') => ({ name, chunks: [Buffer.from(text)] });

function logOf(
  wrap: (node: string, json: string) => string,
  ahead: Readonly<Record<string, number>> = {},
): string {
  const json = ({ at, node, line }: (typeof moments)[number]) =>
    JSON.stringify({ level: 'info', ts: isoOf(1.7e15 + at + (ahead[node] ?? 0)), msg: line });
  return moments.map((moment) => wrap(moment.node, json(moment))).join('\r\n');
}
const bare = (_node: string, json: string) => json;

it.each<[tool: string, wrap: typeof bare, leaders: readonly string[]]>([
  ['no tool', bare, ['a', 'b']],
  ['journalctl', (node, json) => `Dec 24 10:00:00 host-${node} etcd[812]: ${json}`, ['host-a', 'host-b']],
  [
    'journalctl -o json',
    (node, json) => JSON.stringify({ _HOSTNAME: `host-${node}`, MESSAGE: json }),
    ['host-a', 'host-b'],
  ],
  ['docker compose', (node, json) => `\x1b[36metcd-${node}-1  | \x1b[0m${json}`, ['etcd-a-1', 'etcd-b-1']],
  ['Docker’s files', (_, json) => JSON.stringify({ log: `${json}\n`, stream: 'stderr' }), ['a', 'b']],
  ['kubectl', (node, json) => `[pod/etcd-${node}/etcd] 2026-12-24T10:00:00.1Z ${json}`, ['etcd-a', 'etcd-b']],
  ['talosctl', (node, json) => `10.0.0.${parseInt(node, 16)}: ${json}`, ['10.0.0.10', '10.0.0.11']],
  ['grep', (node, json) => `etcd-${node}:7:${json}`, ['etcd-a', 'etcd-b']],
  ['grep -n on one file', (_, json) => `7:${json}`, ['a', 'b']],
])('one mixed file is sorted by node, as %s writes it', async (_tool, wrap, leaders) => {
  const found = await postMortem([fileOf(`-- Boot 4f2a --\n${logOf(wrap)}`)]);
  expect(found.moments.filter(({ line }) => line?.includes('became leader')).map(({ node }) => node)).toEqual(
    leaders,
  );
  expect(found.head.origin).toMatchObject({ skipped: 1, clocks: Array(3).fill({ isCorrected: false }) });
});

it('clocks are corrected over third nodes, with an error that grows on the way', async () => {
  const found = await postMortem([fileOf(logOf(bare, { b: 3e6, c: -40e6 }))]);
  const clocks = [
    { node: 'a' },
    { node: 'b', ahead: 3e6, error: 2000 },
    { node: 'c', ahead: -40e6, error: 4000 },
  ];
  expect(found.head.origin).toMatchObject({ clocks });
  expect(found.moments).toEqual((await postMortem([fileOf(logOf(bare))])).moments);
});

const eventsIn = async (bytes: Buffer) => (await postMortem([{ name: 'etcd.log', chunks: [bytes] }])).moments;
const journal = logOf((node, json) => `Dec 24 10:00:00 höst-${node} etcd[812]: ${json}`);
const utf16 = Buffer.from(`\ufeff${journal}`, 'utf16le');

it.each([
  ['is gzipped', gzipSync(journal)],
  ['has a hole of NULs', Buffer.from(`\0\0\n${journal}`)],
  ['is UTF-16', utf16],
  ['is gzipped UTF-16', gzipSync(utf16)],
  ['has lost its line ends', Buffer.from(journal.replaceAll('\r\n', ' '))],
])('a log that %s has the same events', async (_what, bytes) => {
  expect(await eventsIn(bytes)).toEqual(await eventsIn(Buffer.from(journal)));
});

it('records that follow each other on one line are all read', async () => {
  const log = logOf(bare);
  expect(await eventsIn(Buffer.from(log.replaceAll('\r\n', '')))).toEqual(await eventsIn(Buffer.from(log)));
});

it.each([
  ['half an archive', gzipSync(journal).subarray(0, 100), { data: { why: 'gzip' } }],
  ['UTF-16 without its mark', Buffer.from(logOf(bare), 'utf16le'), { code: 'NOT_TEXT' }],
  ['Latin-1', Buffer.from(journal, 'latin1'), { code: 'NOT_TEXT', data: { path: 'etcd.log' } }],
])('%s is refused with its cause', async (_what, bytes, failure) => {
  await expect(eventsIn(bytes)).rejects.toMatchObject(failure);
});

it('lines that a pager has cut are counted as such', async () => {
  const log = logOf((node, json) => (node === 'c' ? `${json.slice(0, 70)}>` : json));
  const cut = moments.filter(({ node }) => node === 'c').length;
  expect((await postMortem([fileOf(log)])).head.origin).toMatchObject({ cut });
});

it('a log of a single whole second lasts for that second', async () => {
  const { head } = await postMortem([fileOf('raft2020/12/24 10:00:00 INFO: a became leader at term 2')]);
  expect(head).toMatchObject({ to: head.from + 999_999, origin: { hasWholeSeconds: true } });
});

it('a file that is given twice counts once', async () => {
  const file = fileOf(logOf(bare));
  expect((await postMortem([file, file])).lines).toHaveLength(moments.length);
});

it.each(['3.4', '3.5', '3.6', '3.7'])('a recorded log of etcd %s has its elections', async (version) => {
  const found = await postMortem([fileOf(readFileSync(`src-main/logs/samples/etcd-${version}.log`, 'utf8'))]);
  expect(found.head.recording).toContain('n1');
  expect(found.moments.some(({ what }) => what.kind === 'became' && what.role === 'leader')).toBe(true);
});

const line = (msg: string) => `{"ts":"2026-12-24T10:00:00Z","msg":"${msg}"}\n`;
it.each([
  ['no-json', 'Dec 24 10:00:00 host-a sshd[7]: Accepted publickey'],
  ['cut', line('a became leader at term 2').replace(/ 2"}/, '>')],
  ['no-raft', line('compacted')],
  [
    'too-many-nodes',
    Array.from({ length: 40 }, (_, id) => line(`${id + 1} became leader at term 2`)).join(''),
  ],
])('logs are refused as %s', async (why, text) => {
  await expect(postMortem([fileOf(text)])).rejects.toMatchObject({ code: 'IMPORT_REFUSED', data: { why } });
});

it('a level that is named like a part of every object is no level', async () => {
  const odd = line('a became leader at term 2').replace('{', '{"level":"constructor",');
  expect((await postMortem([fileOf(odd)])).lines).toMatchObject([{ level: 'info' }]);
});

it(
  'logs of millions of tiny fields are refused, which take ten times their size in memory',
  { tags: ['long'] },
  async () => {
    const wide = line('a became leader at term 2').replace('{', `{${'"":1,'.repeat(10_000)}`);
    const refusal = await postMortem([fileOf(wide.repeat(301))]).then(
      () => null,
      (error: unknown) => error,
    );
    expect(refusal).toMatchObject({ data: { why: 'too-large' } });
  },
);

it('a quiet leader is known to have run until another node lost its connection to it', async () => {
  const at = 1.7e15 + 7e6;
  const lost = {
    ts: isoOf(at),
    msg: 'lost TCP streaming connection with remote peer',
    'local-member-id': 'b',
    'remote-peer-id': 'a',
  };
  const found = await postMortem([fileOf(`${logOf(bare)}\n${JSON.stringify(lost)}`)]);
  expect(found.moments.findLast(({ node }) => node === 'a')).toMatchObject({ at, what: { kind: 'unseen' } });
});
