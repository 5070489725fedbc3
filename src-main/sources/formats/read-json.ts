// The package's main file is UMD, whose requires a bundler cannot follow.
import { visit } from 'jsonc-parser/lib/esm/main.js';
import type { FileInput } from './format';
import { MAX_NESTING, type Member, type Tree, treeReader } from './tree';

/** Nested JSON, also with comments and trailing commas. Numbers keep their spelling. */
export const readJson = treeReader(parseJson);

function parseJson(text: string, input: FileInput): Tree | null {
  const top: Member[] = [];
  const open: { readonly kind: 'map' | 'list'; readonly members: Member[] }[] = [];
  let name = '';

  function add(node: Tree): void {
    const { kind, members } = open.at(-1) ?? { kind: 'list', members: top };
    members.push([kind === 'map' ? name : String(members.length), node]);
  }
  // The parser counts lines from 0.
  const begin = (kind: 'map' | 'list') => (_offset: number, _length: number, row: number) => {
    if (open.length > MAX_NESTING) throw input.damaged(row + 1, 'tooDeep');
    const members: Member[] = [];
    add({ kind, members, line: row + 1 });
    open.push({ kind, members });
  };
  const end = () => void open.pop();

  visit(
    text,
    {
      onObjectBegin: begin('map'),
      onArrayBegin: begin('list'),
      onObjectEnd: end,
      onArrayEnd: end,
      onObjectProperty: (property) => void (name = property),
      onLiteralValue(value: unknown, offset, length, row) {
        const line = row + 1;
        if (value === null) add({ kind: 'null', line });
        else if (typeof value === 'string') add({ kind: 'string', text: value, line });
        else add({ kind: 'literal', text: text.slice(offset, offset + length), line });
      },
      onError(_code, offset, length, row) {
        throw input.damaged(row + 1, offset + length >= text.length && open.length > 0 ? 'cut' : 'syntax');
      },
    },
    { allowTrailingComma: true, allowEmptyContent: true },
  );
  return top[0]?.[1] ?? null;
}
