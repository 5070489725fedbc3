import { expect, it } from 'vitest';
import { hex } from '../decoding/samples.fixture';
import { tasks } from '../decoding/tasks';

const of = (digits: string) => ({ key: Buffer.from('k'), value: hex(digits), message: null });

it.each([
  ['utf16', 'fffe 6100 fc00', 'aü', 'fffe 6100 fc00 2100'],
  ['utf16', 'feff 0061 00fc', 'aü', 'feff 0061 00fc 0021'],
  ['utf16', '6100 6200', 'ab', '6100 6200 2100'],
  ['utf16', '0061 0062', 'ab', '0061 0062 0021'],
  ['gbk', 'c4e3 bac3', '你好', 'c4e3 bac3 21'],
  ['latin1', '52 65 6e e9 0a', 'René\n', '52 65 6e e9 0a 21'],
] as const)('%s is offered for %s, and an edit keeps the other bytes', (format, digits, text, edited) => {
  const asked = { ...of(digits), steps: [format] };
  expect(tasks.decode({ ...asked, steps: [], further: false }).choices[0]).toContain(format);
  expect(tasks.decode({ ...asked, further: true }).content).toEqual(Buffer.from(text));
  expect(tasks.encode({ ...asked, content: Buffer.from(`${text}!`) })).toEqual({ value: hex(edited) });
});

it.each([
  ['fffe 6100 fc00', ['utf16']],
  ['52 65 6e e9 0a', []],
])('only a byte order mark decides the charset by itself: %s', (digits, steps) => {
  expect(tasks.decode({ ...of(digits), steps: [], further: true }).steps).toEqual(steps);
});

it.each(['gbk', 'latin1'] as const)('a character that %s lacks is refused with its place', (format) => {
  const answer = tasks.encode({ ...of('c4e3'), steps: [format], content: Buffer.from('ab😀') });
  expect(answer).toMatchObject({ mistake: { at: 2 } });
});
