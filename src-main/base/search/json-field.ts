import { withoutRoot } from '@shared/values/field-path';
import { jsonOf } from '@shared/values/json';
import { membersOf } from '../json-members';

/** Larger values are not read, because that cannot be done in slices. Bytes. */
export const MAX_PARSED = 2 ** 20;

/** The end of a number that is not written as a plain integer, such as `1.0`, `1e3` or `-0`. */
const NOT_PLAIN_INTEGER = /(?:\d[.eE][-+\deE]*|-0)\s*[,\]}]/;
const STRING_OR_BLANKS = /("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g;

/**
 * Reads the field at a path such as `spec.ports[0].name`, `$.n` or `labels["app.kubernetes.io/name"]`: the text of a string, and anything
 * else as it is written, without blanks. The result is null when the value is not JSON or lacks the field. Of members with the same
 * name, the last counts.
 */
export function fieldOf(path: string): (value: Buffer) => Buffer | null {
  const read = fieldInText(path);
  return (value) => {
    const field = value.length > MAX_PARSED || !mayBeJson(value) ? null : read(value.toString());
    return field === null ? null : Buffer.from(field);
  };
}

/** As `fieldOf`, for a text that is known to be small enough and to begin like JSON. */
export function fieldInText(path: string): (json: string) => string | null {
  const names = namesIn(path);
  return (json) => {
    const field = names.reduce(childOf, jsonOf(json));
    if (field === undefined) return null;
    if (typeof field === 'string' || typeof field === 'boolean') return String(field);
    if (typeof field === 'number' && Number.isSafeInteger(field) && !NOT_PLAIN_INTEGER.test(json))
      return String(field);
    // Parsing rounds IDs of 64 bits and respells other numbers, so these are cut out of the text. That takes a second pass.
    return names.reduce(childTextOf, json).replace(STRING_OR_BLANKS, '$1');
  };
}

/** Whether a value begins like an object or array of JSON. */
export function mayBeJson(value: Buffer | string): boolean {
  return /^\s*([[{]|$)/.test(typeof value === 'string' ? value.slice(0, 8) : value.toString('latin1', 0, 8));
}

/** The names and indexes along a path. */
export function namesIn(path: string): string[] {
  const steps = withoutRoot(path).matchAll(/(["'])(.*?)\1|[^.[\]]+/g);
  return [...steps].map(([plain, , quoted]) => quoted ?? plain);
}

function childOf(parent: unknown, name: string): unknown {
  const has = parent instanceof Object && Object.prototype.propertyIsEnumerable.call(parent, name);
  return has ? Reflect.get(parent, name) : undefined;
}

function childTextOf(json: string, name: string): string {
  return membersOf(json).findLast((member) => member.name === name)?.value ?? '';
}
