import { expect, it } from 'vitest';
import { grouped, inTenths, numberFormat } from './number';

it.each([0, 999, 1000, 123_456, 1_234_567, 2n ** 64n, -1234, 1234.5, 1e21])(
  '%s is grouped as by Intl',
  (value) => {
    expect(grouped(value)).toBe(numberFormat()(value));
  },
);

it.each([0, 2, 2.1, 9.9, 1.25, 1234.5])('%s has its tenth as by Intl', (value) => {
  expect(inTenths(value)).toBe(numberFormat({ minimumFractionDigits: 1, maximumFractionDigits: 1 })(value));
});
