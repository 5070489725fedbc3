import { isUtf8 } from 'node:buffer';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { isPlainText } from '@shared/values/plain';
import { asBuffer } from '../../base/bytes/buffer';
import { fieldOf, mayBeJson } from '../../base/search/json-field';
import type { Values } from '../../values/values';

interface Pair {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** Reads something from a value; null when the value lacks it. Answers at once if it can, and never rejects. */
export type Read = (pair: Pair) => Buffer | null | Promise<Buffer | null>;

/** Reads what the values of a watch decode to. Secrets are not masked, so the results are only for comparing. */
export interface Decoder {
  readonly content: Read;
  /** A field of JSON or YAML, by a path as `fieldOf` takes it. */
  readonly field: (path: string) => Read;
}

/** Takes values as they are stored. */
export const asStored: Decoder = {
  content: ({ value }) => value,
  field(path) {
    const read = fieldOf(path);
    return ({ value }) => read(value);
  },
};

export type DecodingValues = Pick<Values, 'contents' | 'field' | 'previews'>;

/** Plain text and JSON are read at once, and all else by `values`. */
export function decoderOf(values: DecodingValues, connection: ConnectionRef): Decoder {
  const decode = inBatches((pairs) => values.contents(connection, pairs));
  return {
    content: (pair) => (isPlain(pair.value) ? pair.value : decode(pair)),
    field(path) {
      const [inJson, inOther] = [fieldOf(path), inBatches((pairs) => values.field(connection, pairs, path))];
      return (pair) => (mayBeJson(pair.value) && isPlain(pair.value) ? inJson(pair.value) : inOther(pair));
    },
  };
}

function isPlain(value: Buffer): boolean {
  return isUtf8(value) && isPlainText(value.toString('latin1'));
}

/** Passes all values of one turn to `ask` together. That answers for the first of them, at least one. */
function inBatches(ask: (pairs: readonly Pair[]) => Promise<(Uint8Array | null)[]>): Read {
  const waiting: (Pair & { readonly resolve: (answer: Buffer | null) => void })[] = [];
  async function answer(batch: typeof waiting): Promise<void> {
    while (batch.length > 0) {
      // A failure counts like a value that is too complex, because an alert must go on with the next change.
      const answers = await ask(batch).catch(() => batch.map(() => null));
      for (const each of answers) batch.shift()?.resolve(each && asBuffer(each));
    }
  }
  return ({ key, value }) =>
    new Promise((resolve) => {
      if (waiting.length === 0) queueMicrotask(() => void answer(waiting.splice(0)));
      // Copies, because the log reuses its memory.
      waiting.push({ key: Buffer.from(key), value: Buffer.from(value), resolve });
    });
}
