import { expect, test } from 'vitest';
import { rangesOutOf } from './ranges';

test.each([
  [['\0', '\0'], [['\0', '\0']]],
  [['/app/', '/app0'], [['\0', '\0']]],
  [['/app/a', '/app/c'], [['a', 'c']]],
  [['/app/a', ''], [['a', '']]],
  [['/app/a', '/z'], [['a', '\0']]],
  [['/a', '/app/c'], [['\0', 'c']]],
  [['/other/', '/other0'], []],
])('the permission %j shows in a namespace as %j', ([key, rangeEnd], expected) => {
  const found = rangesOutOf(Buffer.from('/app/'), [
    { key: Buffer.from(key), rangeEnd: Buffer.from(rangeEnd) },
  ]);
  expect(found.map((each) => [each.key, each.rangeEnd].map((part) => Buffer.from(part).toString()))).toEqual(
    expected,
  );
});
