import { fromText } from '@shared/bytes';
import { MASK, maskStored } from '@shared/values/secrets';
import type { EtcdctlCommand } from '../base/recorder';
import { bytesOf } from './quote';

/** How much of a value is searched for secrets; a row shows far less. Bytes. */
const SEARCHED = 4096;
/** A Go string literal, as in the text of a transaction. */
const LITERAL = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

/** The command as a screen may show it: a value with a secret in it is hidden whole. */
export function masked({ args = [], stdin, ...rest }: EtcdctlCommand): EtcdctlCommand {
  const isCut = rest.hindrance === 'cut';
  const hide = (word: string | Uint8Array) => (hasSecret(word, isCut) ? MASK : word);
  const hidden = { ...rest, args: args.map(hide) };
  if (stdin === undefined) return hidden;
  if (typeof stdin !== 'string') return { ...hidden, stdin: hide(stdin) };
  return {
    ...hidden,
    stdin: stdin.replace(LITERAL, (word) => (hasSecret(unquoted(word), isCut) ? `"${MASK}"` : word)),
  };
}

function hasSecret(word: string | Uint8Array, isCut: boolean): boolean {
  const bytes = bytesOf(word);
  const start = Buffer.from(bytes.subarray(0, SEARCHED)).toString();
  return maskStored(start, isCut || bytes.length > SEARCHED) !== start;
}

function unquoted(literal: string): string | Uint8Array {
  const read = fromText(literal.slice(1, -1).replaceAll('\\"', '"'));
  return read.ok ? read.bytes : literal;
}
