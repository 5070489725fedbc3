import { isUtf8 } from 'node:buffer';
import type { FormatName, ValueFact, ValuePreview } from '@shared/contract/values';
import { jsonOf } from '@shared/values/json';
import { CONTROLS } from '@shared/values/plain';
import { MASK } from '@shared/values/secrets';
import * as v from 'valibot';
import { maskedStart, NO_KEY } from '../../base/secrets/verdict';

/** Characters of a preview, and the bytes of one in hex. */
const [LINE, HEX_BYTES] = [200, 32];
/** The longest name in Kubernetes. */
const MAX_NAME_LENGTH = 253;

/** The bytes as text; null when they are not UTF-8, or have control characters. */
export function textOf(bytes: Buffer): string | null {
  const text = isUtf8(bytes) ? bytes.toString() : null;
  return text === null || CONTROLS.test(text) ? null : text;
}

const name = v.pipe(v.string(), v.maxLength(MAX_NAME_LENGTH));
const jsonObject = v.object({
  apiVersion: name,
  kind: name,
  metadata: v.object({ name, namespace: v.optional(name, ''), uid: v.optional(name, '') }),
});

/** Recognises a Kubernetes object in JSON, which is how custom resources are stored; null for anything else. */
export function objectInJson(content: Buffer): ValueFact | null {
  if (!content.includes('"apiVersion"')) return null;
  const { success, output } = v.safeParse(jsonObject, jsonOf(content.toString()));
  return success
    ? { is: 'object', apiVersion: output.apiVersion, kind: output.kind, ...output.metadata }
    : null;
}

/** What a list shows of a value that was decoded to `content`. */
export function previewOf(
  content: Buffer,
  steps: FormatName[],
  fact: ValueFact | null,
  key: Uint8Array = NO_KEY,
): ValuePreview {
  const isSecret = fact?.is === 'object' && fact.kind === 'Secret';
  const masked = isSecret ? MASK : maskedStart(judgedKey(key, fact), content);
  const text = masked ?? textOf(content);
  return { steps, fact, line: text === null ? hexLine(content) : lineOf(text) };
}

/** The key whose name counts for a decoded value. What Kubernetes has encrypted decodes only to a description. */
export function judgedKey(key: Uint8Array, fact: ValueFact | null): Uint8Array {
  return fact?.is === 'encrypted' ? NO_KEY : key;
}

/** The first bytes in hex. */
export function hexLine(bytes: Buffer): string {
  return bytes.toString('hex', 0, HEX_BYTES).replace(/..(?!$)/g, '$& ');
}

function lineOf(text: string): string {
  const start = text.trimStart().slice(0, 8 * LINE);
  // Copied, because a part of a string keeps all of it in memory.
  return Buffer.from(start.replace(/\s+/g, ' ').slice(0, LINE).trimEnd()).toString();
}
