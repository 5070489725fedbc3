import { isUtf8 } from 'node:buffer';
import { MASK } from '@shared/values/secrets';
import { asBuffer } from '../bytes/buffer';
import { hasSecretObject, maskBytes } from './mask';
import { isFlag, isSecretKey } from './names';

/** A key without a name, for a value that is judged by itself. */
export const NO_KEY = new Uint8Array(0);

/**
 * Whether the name of its key makes all of a value secret. A Kubernetes object says by itself what is secret in it, and
 * its key only repeats its kind and name.
 */
export function isNamedSecret(key: Uint8Array, value: Uint8Array): boolean {
  if (!isSecretKey(asBuffer(key).toString('latin1'))) return false;
  const start = asBuffer(value).toString('latin1', 0, 256);
  return !isFlag(start) && !/^k8s[\0:]|\bapiVersion"?:/.test(start) && !hasSecretObject(start);
}

/** What is shown of a value until the user asks for its secrets; null when it has none. Reads all of it. */
export function maskedValue(key: Uint8Array, value: Uint8Array): string | null {
  return isNamedSecret(key, value) ? MASK : maskBytes(asBuffer(value));
}

/** Many times what a row shows. Bytes. */
const START = 16 * 1024;

/**
 * As `maskedValue`, for a row that shows only the start of a value; null when that has no secret. A field is named before
 * its value, so the rest is searched only for the kind of a Secret. That keeps a large value cheap.
 */
export function maskedStart(key: Uint8Array, value: Uint8Array): string | null {
  if (value.length <= START) return maskedValue(key, value);
  const whole = asBuffer(value);
  if (isNamedSecret(key, value)) return MASK;
  if (whole.includes('Secret') && hasSecretObject(whole.toString('latin1'))) return MASK;
  let end = START;
  while (end > START - 3 && !isUtf8(whole.subarray(0, end))) end--;
  // The cut may have taken the @ that ends a password.
  return maskBytes(Buffer.concat([whole.subarray(0, end), Buffer.from('@')]))?.replace(/@$/, '') ?? null;
}
