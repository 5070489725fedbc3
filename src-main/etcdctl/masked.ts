import { fromText } from '@shared/bytes';
import { MASK } from '@shared/values/secrets';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { maskedStart, NO_KEY } from '../base/secrets/verdict';
import { bytesOf } from '../base/etcdctl/quote';
import { LITERAL } from '../base/etcdctl/txn-text';

/** How much of a transaction is read, after masking; a row shows far less. Characters. */
const MAX_SHOWN = 2000;
/** The lines of a transaction that have a key and then its value. */
const HAS_VALUE = /^(?:put|val)/;

/** The start of a command as a screen may show it: a value with a secret in it is hidden whole. */
export function masked({ args = [], stdin, ...rest }: EtcdctlCommand): EtcdctlCommand {
  const key = rest.words[0] === 'put' ? bytesOf(args[0] ?? '') : NO_KEY;
  const hide = (word: string | Uint8Array, of: Uint8Array) => (hasSecret(of, bytesOf(word)) ? MASK : word);
  const hidden = { ...rest, args: args.map((arg, at) => hide(arg, at === 0 ? NO_KEY : key)) };
  if (stdin === undefined) return hidden;
  return { ...hidden, stdin: typeof stdin === 'string' ? maskedLines(stdin) : hide(stdin, key) };
}

function hasSecret(key: Uint8Array, value: Uint8Array): boolean {
  return maskedStart(key, value) !== null;
}

function maskedLines(text: string): string {
  let shown = '';
  for (const line of text.split(/(?<=\n)/)) {
    if (shown.length > MAX_SHOWN) break;
    let key: Uint8Array = NO_KEY;
    shown += line.replace(LITERAL, (literal, inside: string) => {
      const bytes = unquoted(inside);
      const isHidden = hasSecret(key, bytes);
      if (HAS_VALUE.test(line)) key = bytes;
      return isHidden ? `"${MASK}"` : literal;
    });
  }
  return shown;
}

function unquoted(inside: string): Uint8Array {
  const read = fromText(inside.replaceAll('\\"', '"'));
  return read.ok ? read.bytes : bytesOf(inside);
}
