import { expect, it } from 'vitest';
import { parseRecording } from './recording-file';

const HEAD = '{"version":1,"recording":"demo-1","origin":{"kind":"local"},"from":1,"to":9}';
const moment = (at: number) => `["moments",{"at":${at},"node":"n1","what":{"kind":"pauses"},"line":null}]`;
const split = (groups: readonly (readonly string[])[]) =>
  JSON.stringify([
    'moments',
    { at: 2, node: '', what: { kind: 'fault', isOver: false, fault: { kind: 'split', groups } }, line: null },
  ]);
const sample = (failed: number) => JSON.stringify(['samples', { at: 1, writes: 1, failed, latency: null }]);
const withClock = (ahead: number) =>
  HEAD.replace(
    '{"kind":"local"}',
    JSON.stringify({
      kind: 'logs',
      clocks: [{ node: 'n1', ahead, error: 1, isCorrected: true }],
      skipped: 0,
      clusters: 1,
    }),
  );
const quoting = (length: number) => moment(2).replace('null', `"${'x'.repeat(length)}"`);
const logged = (length: number) =>
  JSON.stringify(['lines', { at: 2, node: 'n1', level: 'info', text: 'x'.repeat(length) }]);
const END = '["end"]';
const parse = (...lines: readonly string[]) => parseRecording([Buffer.from(lines.join('\n'))], 'file');

it('a file of the first format is read', async () => {
  expect(await parse(HEAD, moment(2), END)).toMatchObject({
    head: { recording: 'demo-1' },
    moments: [{ at: 2 }],
  });
});

it.each([1, 2, 3])('a recording of logs in format %d is read', async (version) => {
  const head = withClock(5).replace('"version":1', `"version":${version}`);
  const forced = moment(2).replace('"pauses"', '"forced","peer":"n2","term":"4"');
  expect(await parse(head, forced, END)).toMatchObject({
    head: { origin: { clusters: 1, cut: 0, hasWholeSeconds: false } },
    moments: [{ what: { kind: 'forced', peer: 'n2', term: '4' } }],
  });
});

it.each([
  ['is cut short', [HEAD, moment(2)], 2],
  ['goes back in time', [HEAD, moment(2), moment(1), END], 3],
  ['has an impossible time', [HEAD, moment(1e300), END], 2],
  ['has a moment after the year 2100', [HEAD, moment(2 ** 53 - 1), END], 2],
  ['has an outage until after the year 2100', [HEAD, '["outages",{"from":1,"to":9e15}]', END], 2],
  ['ends after the year 2100', [HEAD.replace('"to":9', '"to":9e15'), END], 1],
  ['has a clock that is ahead by longer than any time', [withClock(1.7e308), END], 1],
  ['has more failures than can be added up', [HEAD, sample(9e15), END], 2],
  ['has a fault of a name that no node has', [HEAD, split([['n1'], ['n'.repeat(101)]]), END], 2],
  ['has a fault of more nodes than a cluster has', [HEAD, split(Array<string[]>(100).fill(['n1'])), END], 2],
  ['quotes a longer line of Raft than the app keeps', [HEAD, quoting(2048), quoting(2049), END], 3],
  ['has a longer log line than the app keeps', [HEAD, logged(2048), logged(2049), END], 3],
  ['has a line that is no JSON', [HEAD, '[', END], 2],
])('a file that %s is damaged', async (_what, lines, line) => {
  await expect(parse(...lines)).rejects.toMatchObject({ code: 'RECORDING_DAMAGED', data: { line } });
});

it('a file of a later format says so', async () => {
  await expect(parse('{"version":99,"recording":7}')).rejects.toMatchObject({ code: 'FILE_NEWER' });
});

it('a sample of a busy workload is read, and so is a clock that is behind', async () => {
  await expect(parse(withClock(-1e9), sample(100_000), END)).resolves.toBeDefined();
});

it('a fault of the largest cluster is read', async () => {
  const groups = Array.from({ length: 9 }, (_, index) => [`n${index + 1}`]);
  expect((await parse(HEAD, split(groups), END)).moments).toHaveLength(1);
});

it('a file with more items than the app ever writes is refused at the first one too many', async () => {
  const outages = Array<string>(200_000).fill('["outages",{"from":1,"to":2}]').join('\n');
  await expect(parse(HEAD, outages, END)).rejects.toMatchObject({
    code: 'RECORDING_DAMAGED',
    data: { line: 100_002 },
  });
});

it('a line that is far too long is not read to its end', async () => {
  let read = 0;
  function* chunks(): Generator<Buffer> {
    yield Buffer.from(`${HEAD}\n`);
    while (++read < 1000) yield Buffer.alloc(2 ** 16);
  }
  await expect(parseRecording(chunks(), 'file')).rejects.toMatchObject({
    code: 'RECORDING_DAMAGED',
    data: { line: 2 },
  });
  expect(read).toBe(2);
});
