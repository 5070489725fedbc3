import { expect, it } from 'vitest';
import { der, implicit, octets, oid, sequence, tagged, utf8, yes } from '../../../test/support/etcd/der';
import { hasOddPoints } from './distribution-points';

const full = sequence(tagged(0, tagged(0, implicit(6, Buffer.from(`http://ca/${'x'.repeat(300)}.crl`)))));
const relative = sequence(tagged(0, tagged(1, sequence(oid('2.5.4.3'), utf8('a')))));
const extension = (...rest: Buffer[]) => sequence(oid('2.5.29.31'), ...rest);
const list = (...points: Buffer[]) => octets(sequence(...points));

it.each([
  ['full names', extension(list(full, full)), false],
  ['critical full names', extension(yes, list(full)), false],
  ['a point with only an issuer', extension(list(sequence(tagged(2, implicit(6, Buffer.from('x')))))), false],
  ['bytes that only look like the identifier', extension(utf8('a')), false],
  ['a relative name after a full one', extension(list(full, relative)), true],
  [
    'a relative name in a later certificate',
    sequence(extension(list(full)), extension(list(relative))),
    true,
  ],
  ['a value in pieces', extension(der(0x24, list(relative))), true],
  ['a list without a length', extension(octets(Buffer.of(0x30, 0x80, ...relative, 0, 0))), true],
  ['a hundred names', extension(list(...Array<Buffer>(100).fill(full))), true],
])('judges %s', (_, bytes, isOdd) => {
  expect(hasOddPoints(bytes)).toBe(isOdd);
});

it('never throws, whichever byte is changed or comes last', () => {
  const whole = extension(yes, list(full));
  for (let at = 0; at < 40; at++)
    for (let byte = 0; byte < 256; byte++) {
      const changed = Buffer.from(whole).fill(byte, at, at + 1);
      expect(() => [changed, changed.subarray(0, at + 1)].map(hasOddPoints)).not.toThrow();
    }
});
