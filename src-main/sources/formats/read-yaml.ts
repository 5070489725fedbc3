import {
  Composer,
  type CST,
  isAlias,
  isMap,
  isScalar,
  Lexer,
  type ParsedNode,
  Parser,
  type YAMLMap,
} from 'yaml';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { lineFinder } from './config-file';
import type { FileInput } from './format';
import { MAX_NESTING, type Member, type Tree, treeReader } from './tree';

/** Nested YAML with anchors and merge keys. Every scalar is text as it is written: `0080` and `no` stay that. */
export const readYaml = treeReader(parseYaml);

/** The library composes a document in one step, which blocks the engine. This is about 100,000 keys. */
const MAX_TOKENS = 1_000_000;
/** How many members all merge keys may copy. */
const MAX_MERGED = 1_000_000;

const NULL = /^(|~|null|Null|NULL)$/;
const JSON_LITERAL = /^(true|false|-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?)$/;
const CORE_TAG = /^(!|tag:yaml\.org,2002:(str|int|float|bool|null|timestamp|map|seq|merge))$/;

async function parseYaml(text: string, input: FileInput): Promise<Tree | null> {
  const lineAt = lineFinder(text);
  // The library's check for repeated names takes quadratic time. They give repeated keys, which the caller refuses.
  const composer = new Composer({ schema: 'failsafe', uniqueKeys: false });
  let root: Tree | null = null;
  for (const { contents, errors } of composer.compose(await tokensOf(text, input), true)) {
    if (errors[0]) throw input.damaged(lineAt(errors[0].pos[0]), 'syntax');
    const tree = contents && treeOf(contents, input, lineAt);
    if (!tree || tree.kind === 'null') continue;
    if (root) throw input.damaged(tree.line, 'documents');
    root = tree;
  }
  return root;
}

async function tokensOf(text: string, input: FileInput): Promise<CST.Token[]> {
  const [parser, yielder] = [new Parser(), new EventLoopYielder()];
  const tokens: CST.Token[] = [];
  let count = 0;
  for (const lexeme of new Lexer().lex(text)) {
    tokens.push(...parser.next(lexeme));
    const limit = ++count > MAX_TOKENS ? 'tooMany' : parser.stack.length > MAX_NESTING ? 'tooDeep' : null;
    if (limit) throw input.damaged(lineFinder(text)(parser.offset), limit);
    if (count % 256 === 0 && yielder.isDue) await yielder.yieldNow();
  }
  return [...tokens, ...parser.end()];
}

function treeOf(contents: ParsedNode, input: FileInput, lineAt: (offset: number) => number): Tree {
  const anchors = new Map<string, Tree>();
  let merged = 0;

  function convert(node: ParsedNode): Tree {
    const line = lineAt(node.range[0]);
    if (isAlias(node)) {
      const anchored = anchors.get(node.source);
      if (!anchored) throw input.damaged(line, 'syntax');
      return { ...anchored, line };
    }
    if (node.tag !== undefined && !CORE_TAG.test(node.tag)) throw input.damaged(line, 'tag');
    let tree: Tree;
    if (isScalar(node)) {
      const isPlain = node.type === 'PLAIN' && !/(^!|:str)$/.test(node.tag ?? '');
      const kind = isPlain && JSON_LITERAL.test(node.source) ? 'literal' : 'string';
      tree = isPlain && NULL.test(node.source) ? { kind: 'null', line } : { kind, text: node.source, line };
    } else if (isMap(node)) tree = { kind: 'map', members: membersOf(node), line };
    else tree = { kind: 'list', members: node.items.map((item, at) => [String(at), convert(item)]), line };
    if (node.anchor !== undefined) anchors.set(node.anchor, tree);
    return tree;
  }

  /** A mapping's own members win over merged ones, and earlier merged ones over later ones. */
  function membersOf(map: YAMLMap.Parsed): Member[] {
    const members: Member[] = [];
    const bases: Tree[] = [];
    for (const { key, value } of map.items) {
      const named = convert(key);
      const name = isScalar(key) ? key.source : 'text' in named ? named.text : null;
      if (name === null) throw input.damaged(named.line, 'shape');
      const tree: Tree = value ? convert(value) : { kind: 'null', line: named.line };
      if (name !== '<<' || !isScalar(key) || key.type !== 'PLAIN') members.push([name, tree]);
      else if (tree.kind === 'list') for (const [, base] of tree.members) bases.push(base);
      else bases.push(tree);
    }
    const names = new Set(bases.length > 0 ? members.map(([name]) => name) : []);
    for (const base of bases) {
      if (base.kind !== 'map') throw input.damaged(base.line, 'shape');
      merged += base.members.length;
      if (merged > MAX_MERGED) throw input.damaged(base.line, 'tooMany');
      for (const member of base.members) if (!names.has(member[0])) members.push(member);
      for (const [name] of base.members) names.add(name);
    }
    return members;
  }

  return convert(contents);
}
