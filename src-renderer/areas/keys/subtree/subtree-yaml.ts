import { tooDeepAt } from '@shared/values/yaml-depth';
import { isMap, isNode, isScalar, isSeq, Lexer, parseDocument, Scalar, stringify } from 'yaml';

/** The values of a folder, by their keys without its prefix. */
export type Texts = ReadonlyMap<string, string>;

/** Why a text describes no keys. Lines count from 1. */
export interface YamlMistake {
  readonly why: 'syntax' | 'documents' | 'twice' | 'shape' | 'long';
  readonly line: number;
  readonly detail: string;
}

/** Deeper segments stay in one name. Each level makes the text longer: 500 keys with 32 levels blocked the window for seconds. */
export const MAX_DEPTH = 8;
/** A text that nests deeper is refused before it is parsed. */
const MAX_TYPED_DEPTH = 200;
/** The largest edit that can be saved has fewer. The library needs half a minute for 70,000 names in one mapping. */
const MAX_TOKENS = 40_000;
/** The total length of all keys. A name is repeated in each key below it, so a short text can describe gigabytes. Characters. */
const MAX_IN_KEYS = 2 ** 22;
/** The library makes an error of each wrong escape, and needs 4 s for 300,000. */
const MAX_WRONG_ESCAPES = 1000;
const ESCAPE = /\\(?:[0abefnrtvNLP_\s"/\\]|x\p{AHex}{2}|u\p{AHex}{4}|U000\p{AHex}{5})/gu;

function isTooLong(text: string): boolean {
  let [tokens, wrongEscapes] = [0, 0];
  for (const token of new Lexer().lex(text)) {
    if (token.startsWith('"')) wrongEscapes += token.replace(ESCAPE, '').split('\\').length - 1;
    if (++tokens > MAX_TOKENS || wrongEscapes > MAX_WRONG_ESCAPES) return true;
  }
  return false;
}

/**
 * An empty text is valid without quotes, but looks like a mistake. For a text that begins with a blank, the library can write
 * a block with an error in each line.
 */
function scalarOf(text = ''): string | Scalar {
  return /^\S/.test(text) ? text : Object.assign(new Scalar(text), { type: Scalar.QUOTE_DOUBLE });
}

/** Whether the names in a folder are 0, 1, 2 and so on. */
export function isList(names: ReadonlySet<string>): boolean {
  return [...names].every((_, index) => names.has(String(index)));
}

function nested(texts: Texts, delimiter: string, depth: number): unknown {
  const children = new Map<string, string | Map<string, string>>();
  for (const [path, value] of texts) {
    const end = delimiter === '' || depth === MAX_DEPTH ? -1 : path.indexOf(delimiter);
    const name = path.slice(0, end);
    // A name has a value or children in YAML. When it has both, the children keep it in their own names.
    if (end < 0 || texts.has(name)) children.set(path, value);
    else {
      const known = children.get(name);
      children.set(
        name,
        (known instanceof Map ? known : new Map<string, string>()).set(
          path.slice(end + delimiter.length),
          value,
        ),
      );
    }
  }
  const names = [...children.keys()].sort();
  const at = (name: string) => {
    const child = children.get(name);
    return child instanceof Map ? nested(child, delimiter, depth + 1) : scalarOf(child);
  };
  return isList(new Set(names))
    ? names.map((_, index) => at(String(index)))
    : new Map(names.map((name) => [scalarOf(name), at(name)]));
}

/** The keys as nested YAML. A folder whose names are 0, 1, 2 and so on is a list. */
export function toYaml(texts: Texts, delimiter: string): string {
  const tree = nested(texts, delimiter, 0);
  const style = { schema: 'failsafe', lineWidth: 0, doubleQuotedAsJSON: true };
  const plain = stringify(tree, style);
  const back = fromYaml(plain, delimiter);
  // The library loses blanks in some odd texts, unless it quotes them.
  const isExact = !('why' in back) && changesOf(texts, back).size === 0;
  return isExact ? plain : stringify(tree, { ...style, defaultStringType: 'QUOTE_DOUBLE' });
}

/** The keys that a text describes. Every scalar is text as it is written: `010` and `no` stay that. */
export function fromYaml(text: string, delimiter: string): Texts | YamlMistake {
  const lineAt = (at = 0) => text.slice(0, at).split('\n').length;
  if (isTooLong(text)) return { why: 'long', line: 1, detail: '' };
  const tooDeep = tooDeepAt(text, MAX_TYPED_DEPTH);
  if (tooDeep !== null) return { why: 'shape', line: lineAt(tooDeep), detail: '' };
  const { contents, errors } = parseDocument(text, {
    schema: 'failsafe',
    stringKeys: true,
    prettyErrors: false,
  });
  if (errors[0]) {
    const { code, pos, message } = errors[0];
    return { why: code === 'MULTIPLE_DOCS' ? 'documents' : 'syntax', line: lineAt(pos[0]), detail: message };
  }
  const texts = new Map<string, string>();
  const mistakes: YamlMistake[] = [];
  let inKeys = 0;
  function visit(node: unknown, path: readonly string[]): void {
    if (mistakes.length > 0) return;
    const key = path.join(delimiter);
    const refuse = (why: YamlMistake['why']) =>
      mistakes.push({ why, line: lineAt(isNode(node) ? node.range?.[0] : 0), detail: key });
    const isEmpty = (isMap(node) || isSeq(node)) && node.items.length === 0 && path.length > 0;
    inKeys += key.length;
    if (inKeys > MAX_IN_KEYS) refuse('long');
    else if (isEmpty || (isNode(node) && node.tag)) refuse('shape');
    else if (isMap(node)) for (const pair of node.items) visit(pair.value, [...path, String(pair.key)]);
    else if (isSeq(node)) node.items.forEach((item, index) => visit(item, [...path, String(index)]));
    else if (!isScalar(node) || path.length === 0) refuse('shape');
    else if (texts.has(key)) refuse('twice');
    else texts.set(key, String(node.value));
  }
  visit(contents, []);
  return mistakes[0] ?? texts;
}

/** The keys that differ, each with its new value; null for one that is deleted. */
export function changesOf(before: Texts, after: Texts): Map<string, string | null> {
  const paths = [...before.keys(), ...after.keys()].filter((path) => before.get(path) !== after.get(path));
  return new Map(paths.map((path) => [path, after.get(path) ?? null]));
}

/** The keys after those changes. */
export function withChanges(texts: Texts, changes: ReadonlyMap<string, string | null>): Texts {
  const result = new Map(texts);
  for (const [path, value] of changes) {
    if (value === null) result.delete(path);
    else result.set(path, value);
  }
  return result;
}
