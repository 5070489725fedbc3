import { bracketed, type JsonMember, type JsonNode, jsonTree } from './json-tree';

/** How the surroundings of a value are written. A new object or array follows them. */
interface Style {
  /** The line end and the indentation before the value's member; empty if that is not on a line of its own. */
  readonly line: string;
  /** One level of indentation. */
  readonly indent: string;
  readonly comma: string;
  readonly colon: string;
}

/**
 * Writes the data of `edited` with the whitespace of `model`. What is unchanged keeps its bytes, and what is new is
 * written like its neighbours. Returns `edited` itself if either text is not JSON.
 */
export function inLayoutOf(model: string, edited: string): string {
  const [before, after] = [jsonTree(model), jsonTree(edited)];
  if (!before || !after) return edited;
  const start = model.indexOf(before.text);
  const indent = /\n([ \t]*)/.exec(before.text)?.[1] ?? '';
  const text = written(after, before, { line: '', indent, comma: ',', colon: ':' });
  return model.slice(0, start) + text + model.slice(start + before.text.length);
}

function written(node: JsonNode, model: JsonNode | undefined, outer: Style): string {
  if (node.compact === model?.compact) return model.text;
  if (node.members.length === 0) return node.compact;
  const like = model?.kind === node.kind && model.members.length > 0 ? model : undefined;
  const olds = like?.members ?? [];
  const firstGap = olds[0]?.gap ?? (outer.line && outer.line + outer.indent);
  const comma = olds[1]?.gap ?? (firstGap.includes('\n') ? `,${firstGap}` : commaLike(olds[0], outer));
  const matches = matchesOf(node, olds);
  const members = node.members.map(({ quoted, value }, at) => {
    const old = matches[at];
    const ownGap = old === olds[0] ? undefined : old?.gap;
    const gap = at === 0 ? firstGap : (ownGap ?? comma);
    const colon = quoted && (old?.colon ?? outer.colon);
    const style = {
      line: /\r?\n[ \t]*$/.exec(gap)?.[0] ?? '',
      indent: outer.indent,
      comma: comma.includes('\n') ? outer.comma : comma,
      colon: colon || outer.colon,
    };
    return gap + quoted + colon + written(value, old?.value, style);
  });
  return bracketed(node.kind, members.join('') + (like?.end ?? outer.line));
}

/** Where no comma shows its style, it has a space after it if colons do. */
function commaLike(sibling: JsonMember | undefined, { comma, colon }: Style): string {
  return (sibling?.quoted ? sibling.colon : colon).endsWith(' ') ? ', ' : comma;
}

/** The old member that each member is modelled on: the field of that name or the same item, or else the one in its place. */
function matchesOf(
  { kind, members }: JsonNode,
  olds: readonly JsonMember[],
): readonly (JsonMember | undefined)[] {
  if (kind === 'array' && members.length === olds.length) return olds;
  const idOf = ({ name, value }: JsonMember) => (kind === 'object' ? name : value.compact);
  const unused = new Map<string, JsonMember[]>();
  for (const old of [...olds].reverse()) {
    const same = unused.get(idOf(old)) ?? [];
    same.push(old);
    unused.set(idOf(old), same);
  }
  return members.map((member, at) => unused.get(idOf(member))?.pop() ?? olds[at] ?? olds.at(-1));
}
