import { type Document, isMap, isNode, isScalar, isSeq, parseDocument, type Tags, visit } from 'yaml';
import { errorText } from '../../base/failure';
import { checkSize, EncodeError } from '../format/format';
import { checkUniqueKeys } from '../format/unique-keys';
import { checkYamlLevels } from '../format/yaml-levels';
import { type Mapping, sortedEntries, type Tree, treeOf } from './tree';

/** Keys and list indices, from the top of a document. */
export type Path = readonly (string | number)[];

/** What YAML 1.1 reads as something other than a string: words, numbers, dates and times. */
const NO_STRING = [
  /^(|~|null|y|n|yes|no|on|off|true|false|<<|[-+]?\.(inf|nan))$/i,
  /^[-+]?(0[xob][\da-f_]+|(\d[\d_]*)?(\.[\d_]*)?(e[-+]?\d+)?)$/i,
  /^(\d{4}-\d\d?-\d\d?([T ]|$)|[-+]?\d+(:[0-5]?\d)+(\.\d*)?$)/,
];
const HAS_SYNTAX = /^([\s,[\]{}#&*!|>'"%@`]|[-?:]( |$)|---|\.\.\.)|: | #|[\s:]$/;
const NEEDS_ESCAPE = /[^\t\n -~\xa0-\u2027\u202a-\ufefe\uff00-\ufffd]/g;
/** YAML limits a key to 1,024 characters, unless a question mark announces it. */
const LONG_KEY = 1000;

function oneLine(text: string): string {
  if (/[\t\n]/.test(text) || text.search(NEEDS_ESCAPE) >= 0 || NO_STRING.some((each) => each.test(text))) {
    return JSON.stringify(text).replace(
      NEEDS_ESCAPE,
      (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  }
  return HAS_SYNTAX.test(text) ? `'${text.replaceAll("'", "''")}'` : text;
}

function stringText(text: string, indent: string): string {
  const fitsBlock =
    text.includes('\n') && /^\n*\S/.test(text) && !/[ \t]/.test(text.slice(text.trimEnd().length));
  if (!fitsBlock || text.search(NEEDS_ESCAPE) >= 0) return oneLine(text);
  const ending = text.endsWith('\n\n') ? '+' : text.endsWith('\n') ? '' : '-';
  const lines = (ending === '-' ? text : text.slice(0, -1)).split('\n');
  checkSize(lines.length * indent.length);
  return `|${ending}\n${lines.map((line) => line && indent + line).join('\n')}`;
}

/** YAML in the style of kubectl, except that long lines are not folded. Throws `TooLarge`. */
export function toYaml(document: Mapping): Buffer {
  let text = '';
  /** Continues the current line; further lines start with `indent`. */
  function write(tree: Tree, indent: string): void {
    if (tree instanceof Map) {
      if (tree.size === 0) text += '{}\n';
      sortedEntries(tree).forEach(([key, each], index) => {
        if (index > 0) text += indent;
        writeEntry(key === '.' ? key : oneLine(key), each, indent);
      });
    } else if (Array.isArray(tree)) {
      if (tree.length === 0) text += '[]\n';
      tree.forEach((each, index) => {
        text += index > 0 ? `${indent}- ` : '- ';
        write(each, `${indent}  `);
      });
    } else text += `${typeof tree === 'string' ? stringText(tree, indent) : String(tree)}\n`;
    checkSize(text.length);
  }
  function writeEntry(key: string, tree: Tree, indent: string): void {
    const inner = Array.isArray(tree) ? indent : `${indent}  `;
    const isBlock = tree instanceof Map ? tree.size > 0 : Array.isArray(tree) && tree.length > 0;
    text += key.length > LONG_KEY ? `? ${key}\n${indent}:` : `${key}:`;
    text += isBlock ? `\n${inner}` : ' ';
    write(tree, inner);
  }
  write(document, '');
  return Buffer.from(text);
}

/** The library's floats need no digit, so they include `.` and `e2`. */
const HAS_DIGIT = /^(?![-+]?[._]*(?:[eE]|$))/;

/** As in kubectl, `0644` is octal and `yes` is true, but dates and `12:30` are strings. */
function kubectlTags(tags: Tags): Tags {
  return tags.flatMap((each): Tags => {
    if (typeof each !== 'object' || each.format === 'TIME') return [];
    if (each.tag.endsWith(':float') && !each.collection && each.test)
      return [{ ...each, test: new RegExp(HAS_DIGIT.source + each.test.source) }];
    return /:(map|seq|str|null|bool|int)$/.test(each.tag) ? [each] : [];
  });
}

/** kubectl converts YAML to JSON, which has no `.inf` or `.nan`. */
function checkFinite(document: Document): void {
  visit(document, {
    Scalar(_, { value, range }) {
      if (typeof value === 'number' && !Number.isFinite(value)) throw new EncodeError(range?.[0]);
    },
  });
}

/** Parses YAML as kubectl does. `placeOf` finds a path in the text, or as much of it as exists. Throws `EncodeError`. */
export function fromYaml(text: string): { readonly tree: Tree; readonly placeOf: (path: Path) => number } {
  checkYamlLevels(text);
  const document = parseDocument(text, {
    version: '1.1',
    customTags: kubectlTags,
    intAsBigInt: true,
    stringKeys: true,
    uniqueKeys: false,
    prettyErrors: false,
  });
  const [problem] = [...document.errors, ...document.warnings];
  if (problem) throw new EncodeError(problem.pos[0], problem.message);
  checkUniqueKeys(document);
  checkFinite(document);

  function placeOf(path: Path): number {
    if (path.length === 0) return 0;
    const [above, last] = [path.slice(0, -1), path.at(-1)];
    const parent = document.getIn(above, true);
    const node = isMap(parent)
      ? parent.items.find(({ key }) => isScalar(key) && key.value === last)?.key
      : isSeq(parent) && parent.get(last, true);
    return isNode(node) && node.range ? node.range[0] : placeOf(above);
  }
  try {
    return { tree: treeOf(document.toJS()), placeOf };
  } catch (error) {
    throw new EncodeError(null, errorText(error) || null);
  }
}
