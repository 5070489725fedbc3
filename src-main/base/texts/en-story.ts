import { pluralIn } from '@shared/plural';
import story from '@shared/story/en';
import type { Wording } from '@shared/story/sentences';

/** Picks the English form of "one | other" that fits a count, and fills in `{n}`. */
export const plural = pluralIn('en');

const figure = (value: number) => Number(value.toPrecision(3));

/** How a report writes stories. Times are UTC, as in its head. */
export const wording: Wording = {
  t: (key, named = {}, count = 0) => {
    const form = plural(String(key.split('.').reduce(partOf, { story })), count);
    return form.replace(/\{(\w+)\}/g, (_, name: string) => String(named[name]));
  },
  inTurn: (sentences) => sentences.join(' '),
  formatClockMs: (iso) => iso.slice(11, 23),
  formatMicros: (micros) => (micros < 1e6 ? `${figure(micros / 1000)} ms` : `${figure(micros / 1e6)} s`),
  formatNumber: (value) => value.toLocaleString('en-US'),
};

function partOf(group: unknown, name: string): unknown {
  return group instanceof Object ? Reflect.get(group, name) : undefined;
}
