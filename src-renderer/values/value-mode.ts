import { toText } from '@shared/bytes';
import type { Language, ValueStart } from '@shared/contract/values';
import { once } from '@shared/values/once';
import { CONTROLS, mayBeEncoded } from '@shared/values/plain';
import { hasManySigns, SIGNS } from '@shared/values/signs';
import { fromHex, toHex } from './hex-text';
import { type FormattedJson, formatJson, formatJsonStart } from './json-text';

/** How a value is shown and edited. */
export type ValueMode = Language | 'hex';

/** A value as it is shown. */
export interface ValueText {
  readonly text: string;
  /**
   * `exact`: the text is the value. `formatted`: JSON formatted for reading; the value has different whitespace.
   * `formatted-edit`: an edit of such a text. `escaped`: the value is no text (see `isText`), so its bytes are shown
   * escaped, and no text typed there could produce them. `converted`: likewise, but shown in another charset.
   */
  readonly as: 'exact' | 'formatted' | 'formatted-edit' | 'escaped' | 'converted';
}

/** The bytes that a text stands for, or where it is invalid (only hex can be). */
export type TypedValue =
  | { readonly ok: true; readonly bytes: Uint8Array<ArrayBuffer> }
  | { readonly ok: false; readonly at: number; readonly found: string };

/** Keeps a byte order mark, and rejects invalid UTF-8 instead of replacing it. */
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const encoder = new TextEncoder();

/** A value as UTF-8, and whether it has signs; null when it is not UTF-8. Most texts have no sign, and need no further look. */
const read = once((value) => {
  try {
    const text = strict.decode(value);
    return { text, hasSigns: text.search(SIGNS) >= 0 };
  } catch {
    return null;
  }
});

/** The value as text; null when it is not text (see `isText`). */
export const textIn = once((value): string | null => {
  const found = read(value);
  return !found || (found.hasSigns && hasManySigns(found.text)) ? null : found.text;
});

/** Each of these controls is a sign, too. */
const hasControls = once((value) => {
  const found = read(value);
  return found !== null && found.hasSigns && CONTROLS.test(found.text);
});

const laidOut = once((value): FormattedJson => (isText(value) ? formatJson(value) : { ok: false, at: 0 }));

/** Whether a value is UTF-8, and not full of characters that nobody sees; any other is shown escaped. */
export function isText(value: Uint8Array): boolean {
  return textIn(value) !== null;
}

/** Whether a value can be shown without waiting for what the engine says about it. */
export const isPlain = once((value) => {
  const text = textIn(value);
  return text !== null && !hasControls(value) && !mayBeEncoded(text);
});

const OBJECT_OR_LIST = /^\s*[[{]/;

const extensions = new Map<string | undefined, Language>([
  ['json', 'json'],
  ['yaml', 'yaml'],
  ['yml', 'yaml'],
  ['xml', 'xml'],
  ['toml', 'toml'],
  ['properties', 'properties'],
]);

/**
 * The best way to show a value: a text in the language of its key's extension, objects and arrays as JSON, XML that says
 * so as XML, other text as text, the rest as hex.
 */
export function autoMode(value: Uint8Array, key?: Uint8Array): ValueMode {
  const text = textIn(value);
  if (text === null || hasControls(value)) return 'hex';
  const named = key && extensions.get(/\.(\w+)(\.gz|\.zst)?$/.exec(toText(key).toLowerCase())?.[1]);
  if (named) return named;
  if (text.startsWith('<?xml ')) return 'xml';
  return OBJECT_OR_LIST.test(text) && laidOut(value).ok ? 'json' : 'text';
}

export function showValue(value: Uint8Array, mode: ValueMode): ValueText {
  if (mode === 'hex') return { text: toHex(value), as: 'exact' };
  const text = textIn(value);
  if (text === null) return { text: toText(value), as: 'escaped' };
  if (mode !== 'json') return { text, as: 'exact' };
  const formatted = laidOut(value);
  return !formatted.ok || formatted.text === text
    ? { text, as: 'exact' }
    : { text: formatted.text, as: 'formatted' };
}

/** Shows the start of a value as all of it most likely will be shown. */
export function showStart(
  { content, language }: ValueStart,
  key: Uint8Array,
): { text: string; mode: ValueMode } {
  const mode = language ?? autoMode(content, key);
  const { text } = showValue(content, mode);
  const mayBeJson = mode === 'json' || (mode === 'text' && !language && OBJECT_OR_LIST.test(text));
  const json = mayBeJson ? formatJsonStart(content) : null;
  return json === null ? { text, mode } : { text: json, mode: 'json' };
}

/** Converts typed text to bytes. All but hex is kept to the character. */
export function readTyped(text: string, mode: ValueMode): TypedValue {
  if (mode === 'hex') return fromHex(text);
  return { ok: true, bytes: encoder.encode(text) };
}
