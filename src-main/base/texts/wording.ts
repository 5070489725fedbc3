import type { Language, Translation } from '@shared/language';
import { pluralIn } from '@shared/plural';
import type en from '@shared/story/en';
import type { Wording } from '@shared/story/sentences';

const figure = (value: number) => Number(value.toPrecision(3));

/** How a report writes stories; `gap` stands between sentences. Times are UTC, as in its head. */
export function wordingIn(language: Language, story: Translation<typeof en>, gap: string): Wording {
  const plural = pluralIn(language);
  return {
    t: (key, named = {}, count = 0) => {
      const form = plural(String(key.split('.').reduce(partOf, { story })), count);
      return form.replace(/\{(\w+)\}/g, (_, name: string) => String(named[name]));
    },
    inTurn: (sentences) => sentences.join(gap),
    formatClockMs: (iso) => iso.slice(11, 23),
    formatMicros: (micros) => (micros < 1e6 ? `${figure(micros / 1000)} ms` : `${figure(micros / 1e6)} s`),
    formatNumber: (value) => value.toLocaleString(language),
  };
}

function partOf(group: unknown, name: string): unknown {
  return group instanceof Object ? Reflect.get(group, name) : undefined;
}
