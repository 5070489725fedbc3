import { merge, mergeLines, type MergePart } from '../../../ui/editor/merge';
import { setSameField } from '../../../ui/editor/text-fields';
import { formatJson } from '../../../values/json-text';
import {
  bracketed,
  compactMember,
  type JsonMember,
  type JsonNode,
  jsonTree,
} from '../../../values/json-tree';

/** What both edits made of one place, as lines to show. A side that deleted it has none. */
export interface Conflict {
  readonly mine: readonly string[];
  readonly theirs: readonly string[];
  /** The JSON field, such as `$.spec.replicas`; null for lines of a text. */
  readonly path: string | null;
  /** False where keeping both sides would set a field twice. */
  readonly allowsBoth: boolean;
}

export type Choice = 'theirs' | 'mine' | 'both';
type Choices = ReadonlyMap<Conflict, Choice>;

/** Two edits of one text, merged as far as that needs no choice. */
export interface Merge {
  readonly conflicts: readonly Conflict[];
  /** The text before both edits, in the layout of the result. A merge by field formats both. */
  readonly base: string;
  /** The merged text. A conflict without a choice is left out. */
  readonly result: (choices: Choices) => string;
}

/** A part of the result: lines, items, or one value, which is absent if it is deleted. */
type Piece = (choices: Choices) => readonly string[];
type Sides<T> = Readonly<Record<'base' | 'mine' | 'theirs', T>>;

/** Merges by field if all three texts are JSON objects or arrays, and otherwise by line. */
export function mergeValues(texts: Sides<string>): Merge {
  const conflicts: Conflict[] = [];
  const { base, mine, theirs } = each(texts, jsonTree);
  if (base && mine && theirs && [base, mine, theirs].every(({ kind }) => kind !== 'other')) {
    const root = mergeNodes({ base, mine, theirs }, '$', conflicts);
    return { conflicts, base: pretty(base.compact), result: (choices) => pretty(root(choices).join('')) };
  }
  const lines = mergeParts(merge(texts.base, texts.mine, texts.theirs), conflicts, (part) => ({
    ...part,
    path: null,
    allowsBoth: !setSameField(part.mine, part.theirs),
  }));
  return { conflicts, base: texts.base, result: (choices) => lines(choices).join('\n') };
}

function each<T, U>({ base, mine, theirs }: Sides<T>, map: (side: T) => U): Sides<U> {
  return { base: map(base), mine: map(mine), theirs: map(theirs) };
}

function pretty(json: string): string {
  const formatted = formatJson(json);
  return formatted.ok ? formatted.text : json;
}

type Disputed = Extract<MergePart, { mine: unknown }>;

function mergeParts(
  parts: readonly MergePart[],
  conflicts: Conflict[],
  describe: (part: Disputed) => Conflict,
): Piece {
  const pieces = parts.map((part): Piece => {
    if ('lines' in part) return () => part.lines;
    const conflict = describe(part);
    conflicts.push(conflict);
    return (choices) => {
      const choice = choices.get(conflict);
      return choice === 'both' ? [...part.theirs, ...part.mine] : choice ? part[choice] : [];
    };
  });
  return (choices) => pieces.flatMap((piece) => piece(choices));
}

const jsonConflict = (path: string, allowsBoth: boolean) => (part: Disputed) => ({
  mine: part.mine.map(pretty),
  theirs: part.theirs.map(pretty),
  path,
  allowsBoth,
});

function mergeNodes(nodes: Sides<JsonNode | undefined>, path: string, conflicts: Conflict[]): Piece {
  const { base, mine, theirs } = nodes;
  const values = each(nodes, (node) => (node ? [node.compact] : []));
  if (mine?.compact === base?.compact) return () => values.theirs;
  if (theirs?.compact === base?.compact || theirs?.compact === mine?.compact) return () => values.mine;
  const kind = mine?.kind === theirs?.kind ? mine?.kind : undefined;
  const members = each(nodes, (node) => (node && node.kind === kind ? node.members : []));
  const content =
    (kind === 'array' && mergeItems(members, path, conflicts)) ||
    (kind === 'object' && mergeFields(members, path, conflicts));
  if (kind && content) return (choices) => [bracketed(kind, content(choices).join(','))];
  return mergeParts([values], conflicts, jsonConflict(path, false));
}

/** Returns null if a side has a name twice, because a merge by name would drop one of them. */
function mergeFields(
  members: Sides<readonly JsonMember[]>,
  path: string,
  conflicts: Conflict[],
): Piece | null {
  const fields = each(members, (all) => new Map(all.map((member) => [member.name, member])));
  if (fields.mine.size < members.mine.length || fields.theirs.size < members.theirs.length) return null;
  const pieces = fieldOrder(members).map(({ name, quoted }): Piece => {
    const values = each(fields, (all) => all.get(name)?.value);
    const value = mergeNodes(values, `${path}.${name}`, conflicts);
    return (choices) => value(choices).map((text) => compactMember(quoted, text));
  });
  return (choices) => pieces.flatMap((piece) => piece(choices));
}

/** The order of the side that changed it. A field that only the other side has follows its predecessor there. */
function fieldOrder(members: Sides<readonly JsonMember[]>): JsonMember[] {
  const names = each(members, (all) => all.map(({ quoted }) => quoted).join());
  const { mine, theirs } = members;
  const [lead, other] = names.theirs === names.base ? [mine, theirs] : [theirs, mine];
  const runs = new Map(lead.map((member) => [member.name, [member]]));
  const first: JsonMember[] = [];
  let run = first;
  for (const member of other) {
    const next = runs.get(member.name);
    if (next) run = next;
    else run.push(member);
  }
  return [first, ...runs.values()].flat();
}

/** Items that stayed in their places are merged one by one. Otherwise each item counts as a line. */
function mergeItems(members: Sides<readonly JsonMember[]>, path: string, conflicts: Conflict[]): Piece {
  const items = each(members, (all) => all.map(({ value }) => value.compact));
  const old = new Set(items.base);
  const isInPlace = (side: readonly string[]) =>
    side.length === items.base.length && side.every((item, at) => item === items.base[at] || !old.has(item));
  if (!isInPlace(items.mine) || !isInPlace(items.theirs))
    return mergeParts(mergeLines(items.base, items.mine, items.theirs), conflicts, jsonConflict(path, true));
  const pieces = items.base.map((_, at) =>
    mergeNodes(
      each(members, (all) => all[at]?.value),
      `${path}[${at}]`,
      conflicts,
    ),
  );
  return (choices) => pieces.flatMap((piece) => piece(choices));
}
