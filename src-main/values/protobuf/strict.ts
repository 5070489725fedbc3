import { type DescField, type DescMessage, type JsonValue, ScalarType } from '@bufbuild/protobuf';
import { isWrapperDesc } from '@bufbuild/protobuf/wkt';
import { isRealTime } from '../format/calendar';
import { EncodeError } from '../format/format';
import { type BoundType, CARRIER } from './bound-type';

/** How a type is written in a string of JSON. */
interface Notation {
  readonly name: string;
  readonly fits: (text: string) => boolean;
}

const base64: Notation = {
  name: 'base64',
  fits(text) {
    const forUrls = text.replace(/==?$/, '').replaceAll('+', '-').replaceAll('/', '_');
    return Buffer.from(text, 'base64').toString('base64url') === forUrls;
  },
};
const number: Notation = { name: 'number', fits: (text) => text.trim() !== '' };
const wellKnown = new Map<string, Notation>([
  ['google.protobuf.Timestamp', { name: 'Timestamp', fits: (text) => isRealTime(text.slice(0, 19)) }],
  ['google.protobuf.Duration', { name: 'Duration', fits: (text) => /^-?\d+(\.\d{1,9})?s$/.test(text) }],
]);

function notationOf({ message, scalar }: Pick<DescField, 'message' | 'scalar'>): Notation | undefined {
  if (message)
    return isWrapperDesc(message) ? notationOf(message.fields[0]) : wellKnown.get(message.typeName);
  if (scalar === ScalarType.BYTES) return base64;
  return scalar === undefined || scalar === ScalarType.STRING ? undefined : number;
}

/**
 * Throws `EncodeError` for JSON that the library accepts, but would store as something else: it skips blanks in base64, takes
 * February 30, and packs an `Any` before its unknown fields are put back.
 */
export function checkStrictly(text: string, { type, registry }: BoundType): void {
  const placeOf = (value: JsonValue) => Math.max(0, text.indexOf(JSON.stringify(value)));

  function check(
    json: JsonValue,
    of: Pick<DescField, 'message' | 'scalar' | 'jsonName'>,
    isPacked: boolean,
  ): void {
    const notation = notationOf(of);
    if (typeof json === 'string' && notation?.fits(json) === false)
      throw new EncodeError(placeOf(json), of.jsonName, notation.name);
    if (!of.message || typeof json !== 'object' || json === null || Array.isArray(json)) return;
    if (of.message.typeName === 'google.protobuf.Any') {
      const url = json['@type'];
      const message =
        typeof url === 'string' ? registry.getMessage(url.slice(url.lastIndexOf('/') + 1)) : undefined;
      const packed = message && isWellKnown(message) ? json['value'] : json;
      check(packed ?? null, { message, scalar: undefined, jsonName: of.jsonName }, true);
    }
    if (isWellKnown(of.message)) return;
    for (const field of of.message.fields) {
      const name = [field.jsonName, field.name].find((each) => Object.hasOwn(json, each));
      const value = name === undefined ? null : (json[name] ?? null);
      if (value === null) continue;
      if (isPacked && field.number === CARRIER) throw new EncodeError(placeOf(value), field.jsonName, null);
      const isMany = field.fieldKind === 'list' || field.fieldKind === 'map';
      const items = isMany && typeof value === 'object' ? Object.values(value) : [value];
      for (const item of items) check(item, field, isPacked);
    }
  }
  check(JSON.parse(text) as JsonValue, { message: type, scalar: undefined, jsonName: type.name }, false);
}

/** These types have a JSON of their own. */
function isWellKnown({ typeName }: DescMessage): boolean {
  return typeName.startsWith('google.protobuf.');
}
