import * as v from 'valibot';
import { isJson, jsonOf } from '../values/json';
import { edit } from '../contract/patterns';
import { plainOf } from '../escaped-text';

/** The key below a configuration's prefix that holds its JSON Schema. Each other key is a property of it. */
export const SCHEMA = '$schema';
/** The key that holds edits which only some apps of a playground apply. */
export const CANARY = '$canary';

export function isSetting(name: string): boolean {
  return name !== SCHEMA && name !== CANARY;
}

/** As many as a configuration can have keys. */
export const MAX_SETTINGS = 1000;

/** A list whose length is checked first, because checking the items of a megabyte takes seconds. */
const atMost = <T extends v.GenericSchema>(max: number, item: T) =>
  v.pipe(
    v.custom<unknown>((list) => Array.isArray(list) && list.length <= max),
    v.array(item),
  );

const canary = v.object({ apps: atMost(100, v.string()), edits: atMost(MAX_SETTINGS, edit) });
export type Canary = v.InferOutput<typeof canary>;

/** Reads the escaped value of `CANARY`; null when there is none, or it is something else. */
export function canaryOf(value = ''): Canary | null {
  return v.parse(v.fallback(v.nullable(canary), null), jsonOf(plainOf(value)));
}

export type SettingType = 'boolean' | 'integer' | 'number' | 'duration' | 'json' | 'string';

const lenient = <T extends v.GenericSchema>(schema: T) => v.fallback(v.optional(schema), undefined);
const property = v.object({
  type: lenient(v.picklist(['boolean', 'integer', 'number', 'string', 'object', 'array'])),
  description: lenient(v.string()),
  enum: lenient(atMost(100, v.union([v.string(), v.number()]))),
});
export type Property = v.InferOutput<typeof property>;

/** What a form can use of the escaped value of `SCHEMA`, by the names of the settings. */
export function propertiesOf(schema = ''): ReadonlyMap<string, Property | undefined> {
  const read = v.safeParse(
    v.object({ properties: v.record(v.string(), v.unknown()) }),
    jsonOf(plainOf(schema)),
  );
  const properties = read.success ? read.output.properties : {};
  const names = Object.keys(properties).slice(0, MAX_SETTINGS);
  return new Map(
    names.map((name) => [name, v.parse(lenient(property), properties[name], { abortEarly: true })]),
  );
}

/** Whether a text is a value of that type. A duration is one as Go writes it. */
export const isOfType: Readonly<Record<SettingType, (text: string) => boolean>> = {
  boolean: (text) => text === 'true' || text === 'false',
  integer: (text) => /^-?(0|[1-9]\d*)$/.test(text),
  number: (text) => /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i.test(text),
  duration: (text) => /^(\d+(\.\d+)?(ns|us|µs|ms|s|m|h)){1,7}$/.test(text),
  json: (text) => /^\s*[[{]/.test(text) && isJson(text),
  string: () => true,
};

/** The type that the schema gives a setting, else the one that its text suggests. */
export function typeOf(text: string, { type, enum: choices }: Property = {}): SettingType {
  if (type) return type === 'object' || type === 'array' ? 'json' : type;
  if (choices?.includes(text)) return 'string';
  const guesses = ['boolean', 'integer', 'number', 'duration', 'json'] as const;
  return guesses.find((guess) => isOfType[guess](text)) ?? 'string';
}
