import { expect, it, onTestFinished, vi } from 'vitest';
import { canaryOf, propertiesOf, typeOf } from '../patterns/config';
import { maskSecrets } from './secrets';
import { maySlowParser } from './slow-json';

const secretWith = (item: string, count: number) =>
  `{"kind":"Secret","data":{"a":"aHVudGVy"},"b":[${Array<string>(count).fill(item).join()}]}`;

it.each([
  ['"12"', 10_000, false],
  ['"12"', 10_001, true],
  ['"1\\u0032"', 10_001, true],
  ['12', 10_001, false],
])('%s, %i times, may slow the parser: %s', (item, count, isSlow) => {
  expect(maySlowParser(secretWith(item, count))).toBe(isSlow);
});

it('such a value is not parsed as a Secret, a schema, a trial or a setting, and its secret stays hidden', () => {
  const text = secretWith('"12"', 20_000);
  const parse = vi.spyOn(JSON, 'parse');
  onTestFinished(() => parse.mockRestore());
  expect([maskSecrets(text).includes('aHVudGVy'), propertiesOf(text).size, canaryOf(text)]).toEqual([
    false,
    0,
    null,
  ]);
  expect(typeOf(text)).toBe('json');
  expect(parse).not.toHaveBeenCalled();
});
