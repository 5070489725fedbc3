import type { OutputUnit, Schema } from '@cfworker/json-schema';
import { type Problem, schemaRules } from '@shared/contract/patterns';
import { escapedOf } from '@shared/escaped-text';

/** The schemas that a `$ref` can lead to, as the validator's `dereference` gives them. */
type Lookup = Readonly<Record<string, Schema | boolean>>;

const MAX_LENGTH = 300;
/** These only announce the errors after them. */
const ANNOUNCING = new Set([
  '$ref',
  '$recursiveRef',
  'allOf',
  'if',
  'properties',
  'patternProperties',
  'additionalProperties',
  'unevaluatedProperties',
  'items',
  'prefixItems',
  'additionalItems',
  'unevaluatedItems',
]);
/** An error below one of these is about an alternative or a name, so it does not say what the value must be. */
const INDIRECT = new Set(['anyOf', 'oneOf', 'contains', 'minContains', 'propertyNames']);

/** The validator's errors as rules with their limits, which the window puts into words. */
export function brokenRules(errors: readonly OutputUnit[], schema: Schema, lookup: Lookup): Problem[] {
  const indirect = errors.filter(({ keyword }) => INDIRECT.has(keyword));
  // The validator also counts a known property with a wrong value as an additional one.
  const known = new Set(errors.filter(({ keyword }) => keyword !== 'false').flatMap(withParents));
  const problems = errors
    .filter(({ keyword }) => !ANNOUNCING.has(keyword))
    .filter(({ keyword, instanceLocation }) => keyword !== 'false' || !known.has(instanceLocation))
    .map((error): Problem => {
      const steps = stepsOf(error.instanceLocation);
      const isIndirect = indirect.some(
        ({ keywordLocation, instanceLocation }) =>
          error.keywordLocation.startsWith(`${keywordLocation}/`) ||
          (error.keyword === 'false' && error.instanceLocation === instanceLocation),
      );
      const broken = isIndirect ? OTHER : ruleOf(error, ownerOf(error, schema, lookup));
      const missing = broken.rule === 'required' ? (/"(.*)"/s.exec(error.error)?.slice(1) ?? []) : [];
      return {
        name: escapedOf(steps[0] ?? ''),
        field: escapedOf([...steps, ...missing].join('.').slice(0, MAX_LENGTH)),
        rule: broken.rule,
        limit: broken.limit.slice(0, MAX_LENGTH),
      };
    });
  return [...new Map(problems.map((each) => [JSON.stringify(each), each])).values()];
}

const OTHER = { rule: 'other', limit: '' } as const;

function ruleOf({ keyword }: OutputUnit, owner: unknown): Pick<Problem, 'rule' | 'limit'> {
  if (keyword === 'false') return { rule: 'forbidden', limit: '' };
  if (keyword === 'required' || keyword === 'uniqueItems') return { rule: keyword, limit: '' };
  const limit = childOf(owner, keyword);
  if (limit === undefined) return OTHER;
  // Draft 4 has a flag beside the limit.
  if (keyword === 'minimum' && childOf(owner, 'exclusiveMinimum') === true)
    return { rule: 'exclusiveMinimum', limit: textOf(limit) };
  if (keyword === 'maximum' && childOf(owner, 'exclusiveMaximum') === true)
    return { rule: 'exclusiveMaximum', limit: textOf(limit) };
  const rule = schemaRules.find((each) => each === keyword);
  if (!rule) return OTHER;
  const isList = Array.isArray(limit) && rule !== 'const';
  return { rule, limit: isList ? limit.map(textOf).join(', ') : textOf(limit) };
}

/** The schema that has the error's keyword. */
function ownerOf({ keywordLocation }: OutputUnit, schema: Schema, lookup: Lookup): unknown {
  return stepsOf(keywordLocation)
    .slice(0, -1)
    .reduce<unknown>((node, step) => {
      const target = childOf(node, '__absolute_ref__');
      return step === '$ref' && typeof target === 'string' ? lookup[target] : childOf(node, step);
    }, schema);
}

function childOf(node: unknown, name: string): unknown {
  return typeof node === 'object' && node !== null ? Reflect.get(node, name) : undefined;
}

function textOf(value: unknown): string {
  return typeof value === 'string' && value !== '' ? value : JSON.stringify(value);
}

function withParents({ instanceLocation }: OutputUnit): string[] {
  return instanceLocation.split('/').map((_, index, steps) => steps.slice(0, index + 1).join('/'));
}

/** The steps of a JSON Pointer in a URI fragment (RFC 6901). */
export function stepsOf(pointer: string): string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((step) => decodeURI(step).replaceAll('~1', '/').replaceAll('~0', '~'));
}
