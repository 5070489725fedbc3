import { leavesOf } from '../../src-shared/language';

/** `{'@'}` is how a text writes a sign of the message syntax. */
const withoutLiterals = (text: string) => text.replace(/\{'[^']*'\}/g, '');
/** In the lines of a command's help, a bar is a shell's pipe. */
const formsOf = (text: string) => (text.includes('\n') ? [text] : withoutLiterals(text).split('|'));
const placeholdersOf = (text: string) => new Set(withoutLiterals(text).match(/\{[^}]*\}/g));

/** The texts that a translation lacks or has too many of, and those whose placeholders differ. Lists may differ in length. */
export function mistakesIn(translated: object, english: object): string[] {
  const [said, originals] = [new Map(leavesOf(translated)), new Map(leavesOf(english))];
  const surplus = [...said.keys()].filter((key) => !originals.has(key) && !/\.\d+(\.|$)/.test(key));
  const wrong = [...originals].flatMap(([key, original]) => {
    const mistake = mistakeOf(said.get(key), original);
    return mistake === null ? [] : [`${key}: ${mistake}`];
  });
  return [...wrong, ...surplus.map((key) => `${key}: English has no such text`)];
}

function mistakeOf(text: unknown, original: unknown): string | null {
  if (typeof text !== typeof original) return 'missing';
  if (typeof text !== 'string' || typeof original !== 'string') return null;
  if (text.trim() === '' && original.trim() !== '') return 'empty';
  const [has, wanted] = [placeholdersOf(text), placeholdersOf(original)];
  // The form for one may name what the form for several cannot.
  const lacking = [...placeholdersOf(formsOf(original).at(-1) ?? '')].filter((name) => !has.has(name));
  if (lacking.length > 0) return `lacks ${lacking.join(' ')}`;
  // Each text with plural forms gets its count.
  const unknown = [...has].filter(
    (name) => !wanted.has(name) && !(name === '{n}' && formsOf(original).length > 1),
  );
  if (unknown.length > 0) return `has no value for ${unknown.join(' ')}`;
  // Chinese has one plural form, so a second one is that for none.
  if (formsOf(text).length > Math.max(1, formsOf(original).length - 1) && text !== original)
    return 'has too many plural forms';
  const hasAt = (each: string) => withoutLiterals(each).includes('@');
  return hasAt(text) && !hasAt(original) ? "must write @ as {'@'}" : null;
}
