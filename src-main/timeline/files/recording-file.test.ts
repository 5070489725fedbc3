import { expect, it } from 'vitest';
import { parseRecording } from './recording-file';

const HEAD = '{"version":1,"recording":"demo-1","origin":{"kind":"local"},"from":1,"to":9}';
const moment = (at: number) => `["moments",{"at":${at},"node":"n1","what":{"kind":"pauses"},"line":null}]`;
const END = '["end"]';
const parse = (...lines: readonly string[]) => parseRecording([Buffer.from(lines.join('\n'))], 'file');

it('a file of the first format is read', async () => {
  expect(await parse(HEAD, moment(2), END)).toMatchObject({
    head: { recording: 'demo-1' },
    moments: [{ at: 2 }],
  });
});

it.each([
  ['is cut short', [HEAD, moment(2)], 2],
  ['goes back in time', [HEAD, moment(2), moment(1), END], 3],
  ['has an impossible time', [HEAD, moment(1e300), END], 2],
  ['has a line that is no JSON', [HEAD, '[', END], 2],
])('a file that %s is damaged', async (_what, lines, line) => {
  await expect(parse(...lines)).rejects.toMatchObject({ code: 'RECORDING_DAMAGED', data: { line } });
});

it('a file of a later format says so', async () => {
  await expect(parse('{"version":99,"recording":7}')).rejects.toMatchObject({ code: 'FILE_NEWER' });
});
