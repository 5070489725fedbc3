import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { procedure } from './base/procedures';
import { schemas } from './schemas';

/** What a text is written in. A value in one of these needs no decoding: it is edited as it is stored. */
export const language = v.picklist(['text', 'json', 'yaml', 'xml', 'toml', 'properties']);
export type Language = v.InferOutput<typeof language>;

/**
 * A format that decodes bytes to other bytes or to text. `protobuf` has no schema, `message` has the one that is bound
 * to the key, and `encrypted` is what a Kubernetes API server has encrypted.
 */
export const formatName = v.picklist([
  'kubernetes',
  'encrypted',
  'gzip',
  'zlib',
  'zstd',
  'message',
  'jwt',
  'base64',
  'utf16',
  'cbor',
  'msgpack',
  'protobuf',
  'time',
  'number',
  'uuid',
  'gbk',
  'latin1',
  'strings',
]);
export type FormatName = v.InferOutput<typeof formatName>;

export const MAX_STEPS = 6;
/** The formats of a value, from the outside in: `['base64', 'gzip']` is base64 of gzip of something. */
const steps = v.pipe(v.array(formatName), v.maxLength(MAX_STEPS));

/**
 * The largest value that is sent to a window, which freezes for half a second to show it. etcd itself takes 1.5 MiB in a
 * request unless it is told otherwise. Bytes.
 */
export const MAX_VALUE = 8 * 2 ** 20;

/** The most bytes that a step may make. */
export const MAX_DECODED = 16 * 2 ** 20;

/** A larger content is shown only on request: 16 MiB of JSON block a window for 3 to 6 s. Bytes. */
export const MAX_UNASKED = 4_000_000;

/** A window asks which formats a plain text offers only up to this size. Bytes. */
export const SMALL_TEXT = 64 * 1024;

/** What a value says about itself. A part that it lacks is empty, and each has 253 characters at most. */
export const valueFact = v.variant('is', [
  v.object({
    is: v.literal('object'),
    apiVersion: v.string(),
    kind: v.string(),
    namespace: v.string(),
    name: v.string(),
    uid: v.string(),
  }),
  v.object({ is: v.literal('encrypted'), provider: v.string(), keyName: v.string() }),
  v.object({ is: v.literal('message'), type: v.string() }),
]);
export type ValueFact = v.InferOutput<typeof valueFact>;

/** What a list shows of a value. */
export const valuePreview = v.object({
  steps,
  /** The start of what it decodes to, on one line, with secrets masked; hex digits when that is no text. */
  line: v.string(),
  fact: v.nullable(valueFact),
});
export type ValuePreview = v.InferOutput<typeof valuePreview>;

/** Where a text is wrong, in UTF-16 units from 0, and what its parser says; null for what is not known. */
const mistake = v.object({
  at: v.nullable(v.number()),
  detail: v.nullable(v.string()),
  /** Present when `detail` is the path of a field: the type that it must have, or null when there is no such field. */
  expected: v.optional(v.nullable(v.string())),
  /** Whether `detail` is a name that a mapping has twice. */
  repeated: v.optional(v.boolean()),
});
export type Mistake = v.InferOutput<typeof mistake>;

/** A value after its steps. */
export const decodedValue = v.object({
  steps,
  /** null without steps: the value is its own content. */
  content: v.nullable(bytes),
  /** The language of the content, when the last step has written it. */
  language: v.nullable(language),
  fact: v.nullable(valueFact),
  /** What is shown of the content until the user asks for its secrets; absent when it has none. */
  masked: v.optional(v.string()),
  /** For the value and after each step: the formats that can read it. */
  choices: v.array(v.array(formatName)),
  /** What a content of 8 or 16 bytes could be. */
  readings: v.array(v.object({ format: formatName, text: v.string() })),
  /** The step that should have come next, and why it did not. `unasked`: it works with `anySize`. */
  stopped: v.nullable(
    v.object({ format: formatName, why: v.picklist(['malformed', 'too-large', 'unasked']) }),
  ),
});
export type DecodedValue = v.InferOutput<typeof decodedValue>;

/** What comes along with a stored value, and saves a window from sending it back. */
export const ahead = v.object({
  /** What `values.decode` finds in a value that is no plain text. */
  decoded: v.optional(decodedValue),
  /** For `values.decodeSent`. */
  ticket: v.optional(v.string()),
  /** Without `decoded`: the stored value with its secrets masked; absent when it has none. */
  masked: v.optional(v.string()),
});
export type Ahead = v.InferOutput<typeof ahead>;

/** The first bytes of what a large value decodes to. They have no secret. */
export const valueStart = v.object({ content: bytes, language: v.nullable(language) });
export type ValueStart = v.InferOutput<typeof valueStart>;

/**
 * Why a decoded value cannot be edited: the format cannot be written at all, or writing the untouched content does not
 * give the stored bytes. `recompressed` is the second, for a format that loses nothing by it.
 */
const obstacle = v.object({ format: formatName, why: v.picklist(['one-way', 'inexact', 'recompressed']) });
export type Obstacle = v.InferOutput<typeof obstacle>;

/** An alphabet of base64, with or without padding. */
export const base64Variant = v.picklist(['standard', 'standardUnpadded', 'urlUnpadded', 'url']);
export type Base64Variant = v.InferOutput<typeof base64Variant>;

/** One way to store an edit. It names a variant for each step that had several, from the outside in. */
const encodedOption = v.object({ variants: v.array(base64Variant), value: bytes });
export type EncodedOption = v.InferOutput<typeof encodedOption>;

/** `options`: the stored value does not show its variant of base64, and the variants give different bytes. */
const encoded = v.union([
  v.object({ value: bytes }),
  v.object({ options: v.array(encodedOption) }),
  v.object({ mistake }),
]);
export type Encoded = v.InferOutput<typeof encoded>;

/** A window checks JSON itself, at each keystroke. */
export const checkedLanguage = v.picklist(['yaml', 'xml', 'toml', 'properties']);
export type CheckedLanguage = v.InferOutput<typeof checkedLanguage>;

const checked = v.object({ mistake: v.nullable(mistake), formatted: v.nullable(v.string()) });
export type Checked = v.InferOutput<typeof checked>;

const ofValue = { connection: connectionRef, key: bytes, value: bytes };

/** Decodes, checks and encodes values. No procedure asks the cluster. Each can fail with VALUE_TOO_COMPLEX. */
export const values = {
  schemas,
  /** Decodes a value by `steps`. With `further`, it goes on for as long as the format of the result is certain. `anySize` lifts `MAX_UNASKED`. */
  decode: procedure
    .input(v.object({ ...ofValue, steps, further: v.boolean(), anySize: v.optional(v.boolean()) }))
    .output(decodedValue),
  /** What `decode` finds by itself in a text that `keys.get` has sent. A ticket works once; null when the engine no longer has the text. */
  decodeSent: procedure.input(v.object({ ticket: v.string() })).output(v.nullable(decodedValue)),
  /** The value of which `keys.get` has sent the start. A ticket works once; null when the engine no longer has the value. */
  whole: procedure
    .input(v.object({ ticket: v.string() }))
    .output(v.nullable(v.object({ value: bytes, ...ahead.entries }))),
  /** The rule for saving: null when encoding the untouched content gives exactly the value. Can take seconds. */
  obstacle: procedure.input(v.object({ ...ofValue, steps })).output(v.nullable(obstacle)),
  /** The bytes to store for an edit of what `steps` made of `value`. VALUE_READ_ONLY when the rule forbids it. */
  encode: procedure.input(v.object({ ...ofValue, steps, content: bytes })).output(encoded),
  /** Validates a text. `formatted` is null when it is invalid, or when formatting changes nothing. */
  check: procedure.input(v.object({ language: checkedLanguage, text: v.string() })).output(checked),
};
