import { leavesOf } from '@shared/language';
import { english, spoken } from './language';

/** Texts of the present language with their English, each cut at its placeholders. */
let pairs: { readonly of: object; readonly all: readonly (readonly [string[], string])[] } | undefined;

const PLACEHOLDER = /\{[^}]*\}/g;
/** Longer texts are sentences, not the names of commands. */
const LONGEST = 60;

/** For searching: the English words of the texts that `said` is made of; '' while the window speaks English. */
export function inEnglish(said: string | undefined): string {
  const { language, texts } = spoken();
  if (language === 'en' || !said) return '';
  if (pairs?.of !== texts) pairs = { of: texts, all: pairsOf(texts) };
  const found = pairs.all.filter(([parts]) =>
    parts.length === 1 ? parts[0] === said : parts.every((part) => said.includes(part)),
  );
  return [...new Set(found.map(([, words]) => words))].join(' ');
}

function pairsOf(texts: object): (readonly [string[], string])[] {
  const originals = new Map(leavesOf(english.texts));
  return leavesOf(texts).flatMap(([key, text]) => {
    const [parts, original] = [String(text).split(PLACEHOLDER), String(originals.get(key))];
    const isName = original.length <= LONGEST && parts.some((part) => /\p{L}/u.test(part));
    return isName ? [[parts, original.replace(PLACEHOLDER, '')] as const] : [];
  });
}
