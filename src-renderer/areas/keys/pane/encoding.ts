import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { EncodedOption, Mistake } from '@shared/contract/values';
import { engine } from '../../../rpc/engine';
import { contentOf, type Draft } from '../drafts/drafts';

/** Asks which of several encodings to store; null when the user wants none. */
export type ChooseEncoding = (options: readonly EncodedOption[]) => Promise<EncodedOption | null>;

const encodings = new WeakMap<Draft, Uint8Array>();

/** The bytes to store for an edit, as far as they are known. */
export function storedOf(edit: Draft): Uint8Array | null {
  return edit.decoded ? (encodings.get(edit) ?? null) : contentOf(edit);
}

/** Encodes the edit of a decoded value, so that `storedOf` knows it. Returns what does not fit its format, if anything. */
export async function encodeDraft(
  connection: ConnectionRef,
  edit: Draft,
  choose?: ChooseEncoding,
): Promise<Mistake | null> {
  const content = contentOf(edit);
  if (!edit.decoded || !content) return null;
  const { steps, value } = edit.decoded;
  const answer = await engine.values.encode({ connection, key: edit.key, steps, value, content });
  if ('mistake' in answer) return answer.mistake;
  const chosen = 'options' in answer ? await choose?.(answer.options) : answer;
  if (chosen) encodings.set(edit, chosen.value);
  return null;
}
