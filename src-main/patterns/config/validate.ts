import { runInNewContext } from 'node:vm';
import { dereference, type Schema, validate as validateJson } from '@cfworker/json-schema';
import type { Edit, Problem } from '@shared/contract/patterns';
import { isOfType, isSetting, propertiesOf, SCHEMA, typeOf } from '@shared/patterns/config';
import { escapedOf, plainOf } from '@shared/escaped-text';
import { jsonOf } from '@shared/values/json';
import { errorText, Failure } from '../../base/failure';
import { brokenRules, stepsOf } from './broken-rules';

/** Anybody may have written the schema, and one `pattern` in it can take for ever. Milliseconds. */
const LIMIT_MS = 500;
const MAX_PROBLEMS = 20;

/** Escaped values by the names of their keys. */
type Config = ReadonlyMap<string, string>;

/**
 * Checks edits against the configuration's schema. Ignores existing errors in other settings, so that one bad value
 * cannot block all changes. A very complex schema can crash the process, so the engine calls `problemsInOwnProcess`.
 * SCHEMA_UNUSABLE.
 */
export function problemsOf(before: Config, edits: readonly Edit[]): Problem[] {
  const after = new Map(before);
  for (const { name, value } of edits) {
    if (value === null) after.delete(name);
    else after.set(name, value);
  }
  const schema = after.get(SCHEMA);
  if (schema === undefined) return [];
  const edited = new Set(edits.map(({ name }) => name));
  const known = new Set(
    edited.has(SCHEMA) ? [] : check(before, schema).map((problem) => JSON.stringify(problem)),
  );
  return check(after, schema)
    .filter((problem) => edited.has(problem.name) || !known.has(JSON.stringify(problem)))
    .slice(0, MAX_PROBLEMS);
}

/** etcd has only text. `8080` is tried as a number, and then as a string, which the schema may ask for in a way that a form cannot see. */
function check(config: Config, schema: string): Problem[] {
  const typed = validate(config, schema, new Set());
  return (typed.mistyped.size > 0 ? validate(config, schema, typed.mistyped) : typed).problems;
}

function validate(config: Config, schema: string, asText: ReadonlySet<string>) {
  const properties = propertiesOf(schema);
  const settings = [...config]
    .filter(([name]) => isSetting(name))
    .map(([key, value]) => {
      const [name, text] = [plainOf(key) ?? key, plainOf(value) ?? value];
      const type = asText.has(key) ? 'string' : typeOf(text, properties.get(name));
      return [
        name,
        type !== 'string' && type !== 'duration' && isOfType[type](text) ? jsonOf(text) : text,
      ] as const;
    });
  let problems: Problem[] = [];
  const mistyped = new Set<string>();
  const run = () => {
    const parsed = JSON.parse(plainOf(schema) ?? '') as Schema;
    const draft =
      (['4', '7'] as const).find((each) => parsed.$schema?.includes(`draft-0${each}`)) ?? '2020-12';
    const lookup = dereference(parsed);
    const { errors } = validateJson(Object.fromEntries(settings), parsed, draft, lookup, false);
    problems = brokenRules(errors, parsed, lookup);
    for (const { keyword, instanceLocation } of errors) {
      const [name, field] = stepsOf(instanceLocation);
      // Only when the setting as a whole is refused, not a field in it.
      if (['type', 'enum', 'const'].includes(keyword) && name !== undefined && field === undefined)
        mistyped.add(escapedOf(name));
    }
  };
  try {
    runInNewContext('run()', { run }, { timeout: LIMIT_MS });
  } catch (error) {
    // The library lists its known schemas on further lines.
    throw new Failure('SCHEMA_UNUSABLE', {
      detail: errorText(error)
        .replace(/\nKnown schemas.*/s, '')
        .slice(0, 300),
    });
  }
  return { problems, mistyped };
}
