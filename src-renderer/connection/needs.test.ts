import { expect, it } from 'vitest';
import { isMet, type Need, toWriteIn, toWriteKey } from './needs';

const bytes = (text: string) => new TextEncoder().encode(text);
const range = (key: string, rangeEnd: string) => ({ key: bytes(key), rangeEnd: bytes(rangeEnd) });
const writable = [range('/app/', '/app0'), range('/one', ''), range('x', '\0')];

it.each<[string, Need, boolean]>([
  ['a key below a granted prefix', toWriteKey(bytes('/app/a')), true],
  ['the key at the end of a granted range', toWriteKey(bytes('/app0')), false],
  ['a granted key', toWriteKey(bytes('/one')), true],
  ['a key that only begins like a granted one', toWriteKey(bytes('/one/a')), false],
  ['a key in a range without an end', toWriteKey(bytes('zz')), true],
  ['a range that reaches past a granted one', { kind: 'write', range: range('/app/', '/b') }, false],
  ['some key of a folder with a granted part', toWriteIn(bytes('/')), true],
  ['some key of a folder beside the granted ones', toWriteIn(bytes('/api/')), false],
  ['any key', toWriteIn(), true],
  ['the role root', { kind: 'root' }, false],
])('decides on %s', (_, need, expected) => {
  expect(isMet(need, writable)).toBe(expected);
});
