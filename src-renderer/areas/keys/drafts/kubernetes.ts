import { toText } from '@shared/bytes';

const latin1 = new TextDecoder('latin1');
/** Every custom resource has these, in JSON or in CBOR. */
const FIELDS = ['apiVersion', 'metadata', 'uid'];

/**
 * What the user must type before a value of Kubernetes is overwritten: the end of its key, which is the object's name.
 * null for any other value. It looks at the bytes alone, so that it also holds for an object that does not decode.
 */
export function wordToOverwrite({
  key,
  value,
}: {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}): string | null {
  const [name, start] = [toText(key), latin1.decode(value.subarray(0, 8))];
  const text = /^(\{|\xd9\xd9\xf7)/.test(start) ? latin1.decode(value) : '';
  const isOwned =
    /^k8s(\0|:enc:)/.test(start) ||
    name === 'compact_rev_key' ||
    FIELDS.every((field) => text.includes(field));
  return isOwned ? (/[\w.:-]{1,253}$/.exec(name)?.[0] ?? 'kubernetes') : null;
}
