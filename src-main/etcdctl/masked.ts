import { fromText } from '@shared/bytes';
import { MASK, maskStored } from '@shared/values/secrets';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { bytesOf } from './quote';

/** How much of a value is searched for secrets; a row shows far less. Bytes. */
const SEARCHED = 4096;
/** A Go string literal, as in the text of a transaction. A cut text may end inside its last one. */
const LITERAL = /"([^"\\]*(?:\\.[^"\\]*)*)(?:"|\\?$)/g;
/** What a cut leaves of an escape. */
const CUT_ESCAPE = /\\x.?$/;

/** The command as a screen may show it: a value with a secret in it is hidden whole. */
export function masked({ args = [], stdin, ...rest }: EtcdctlCommand): EtcdctlCommand {
  const isCut = rest.caveat === 'cut';
  const hide = (word: string | Uint8Array) => (hasSecret(word, isCut) ? MASK : word);
  const hidden = { ...rest, args: args.map(hide) };
  if (stdin === undefined) return hidden;
  if (typeof stdin !== 'string') return { ...hidden, stdin: hide(stdin) };
  return {
    ...hidden,
    stdin: stdin.replace(LITERAL, (word, inside: string) =>
      hasSecret(unquoted(inside), isCut) ? `"${MASK}"` : word,
    ),
  };
}

function hasSecret(word: string | Uint8Array, isCut: boolean): boolean {
  const bytes = bytesOf(word);
  const start = Buffer.from(bytes.subarray(0, SEARCHED)).toString();
  return maskStored(start, isCut || bytes.length > SEARCHED) !== start;
}

function unquoted(inside: string): string | Uint8Array {
  const text = inside.replaceAll('\\"', '"');
  const whole = fromText(text);
  const read = whole.ok ? whole : fromText(text.replace(CUT_ESCAPE, ''));
  return read.ok ? read.bytes : inside;
}
