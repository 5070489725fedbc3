import type { YamlProblem } from '@shared/contract/base/yaml-problem';
import type * as v from 'valibot';
import { type Document, isCollection, isMap, isNode, isScalar } from 'yaml';

/** More problems than this are not reported. */
export const MAX_PROBLEMS = 20;

type Place = Pick<YamlProblem, 'from' | 'to' | 'line'>;

/** A range of characters, with its line. An empty range is the start of the text. */
export function placeIn(yaml: string, [from = 0, to = from]: readonly number[]): Place {
  return {
    from: Math.min(from, yaml.length),
    to: Math.min(to, yaml.length),
    line: yaml.slice(0, from).split('\n').length,
  };
}

/** Puts an issue of a schema in its place in the document that was checked. */
export function problemOf(issue: v.BaseIssue<unknown>, document: Document, yaml: string): YamlProblem {
  const path = issue.path?.map(({ key }) => key) ?? [];
  return {
    kind: kindOf(issue),
    field: path.findLast((key) => typeof key === 'string') ?? '',
    detail: detailOf(issue),
    ...placeIn(yaml, rangeAt(document, path)),
  };
}

/**
 * Where a field is written. A map or list may begin a line below its name, so the name stands for it. A field that is missing, or
 * is behind an alias, gets the place of what is around it.
 */
export function rangeAt(document: Document, path: readonly unknown[]): readonly number[] {
  if (path.length === 0) return document.contents?.range?.slice(0, 1) ?? [];
  const [node, around]: unknown[] = [path, path.slice(0, -1)].map((keys) => document.getIn(keys, true));
  const pair = isMap(around)
    ? around.items.find(({ key }) => isScalar(key) && key.value === path.at(-1))
    : null;
  const shown = pair && (isCollection(node) || !isNode(node)) ? pair.key : node;
  return (isNode(shown) ? shown.range : null) ?? rangeAt(document, path.slice(0, -1));
}

/** By the type of valibot's issue. */
const KINDS: Readonly<Partial<Record<string, YamlProblem['kind']>>> = {
  picklist: 'choice',
  min_value: 'min',
  max_value: 'max',
  number: 'whole',
  integer: 'whole',
  boolean: 'boolean',
  string: 'text',
  array: 'list',
  object: 'fields',
  strict_object: 'fields',
  map: 'fields',
  min_length: 'empty',
};

function kindOf({ type, expected, input }: v.BaseIssue<unknown>): YamlProblem['kind'] {
  if (expected === 'never') return 'unknown';
  if (input === undefined) return 'missing';
  if (type === 'max_length') return typeof input === 'string' ? 'too-long' : 'too-many';
  return KINDS[type] ?? 'value';
}

/** The limit, or the words to choose from. */
function detailOf({ requirement, expected }: v.BaseIssue<unknown>): string {
  if (typeof requirement === 'number') return String(requirement);
  return (expected ?? '')
    .replace(/[()"]/g, '')
    .replaceAll(' | ', ', ')
    .replace(/n1, .*, n9/, 'n1…n9');
}
