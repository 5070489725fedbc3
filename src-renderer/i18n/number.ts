import { type Spoken, spoken } from './language';

/**
 * Writes numbers as the locale does. The formatter is made once, because one for each figure took a third of the time to
 * draw a table of members. It is made on first use, because a process's first one takes almost as long as Node's start.
 */
export function numberFormat(options?: Intl.NumberFormatOptions): (value: number | bigint) => string {
  const formats: Record<string, Intl.NumberFormat> = {};
  return (value) => {
    const { locale } = spoken();
    return (formats[locale] ??= new Intl.NumberFormat(locale, options)).format(value);
  };
}

const anyNumber = numberFormat();
const anyTenths = numberFormat({ minimumFractionDigits: 1, maximumFractionDigits: 1 });

/** `1,204`. Whole numbers in English need no formatter, so `quorate status` makes none. */
export function grouped(value: number | bigint): string {
  const digits = String(value);
  return spoken().locale === 'en-US' && /^\d+$/.test(digits)
    ? digits.replace(/\B(?=(\d{3})+$)/g, ',')
    : anyNumber(value);
}

/** A figure with its unit of time: `12 ms`. */
export function duration(figure: number | string, unit: keyof Spoken['units']): string {
  return `${figure} ${spoken().units[unit]}`;
}

/** With exactly one digit after the decimal separator. */
export function inTenths(value: number): string {
  return spoken().locale === 'en-US' && /^\d(\.\d)?$/.test(String(value))
    ? value.toFixed(1)
    : anyTenths(value);
}
