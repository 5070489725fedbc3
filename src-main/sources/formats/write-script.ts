import type { Entry } from '../../base/bytes/entry';
import { MAX_ARGUMENT, shellLine } from '../../base/etcdctl/shell-line';
import type { ExportInput } from './format';
import { isMaskedValue } from './masked';
import { cannotHold, piecesOf } from './write-text';

/** `sh FILE` may start a shell that does not know `$'…'`, and would put other bytes. The second line hands over to bash. */
const HEAD = `#!/usr/bin/env bash
[ $'\\x41' = A ] || exec bash "$0"
set -e
`;

/** A script with one `etcdctl put` on each line. The line of a masked value is a comment. */
export async function* writeScript(input: ExportInput): AsyncIterable<string> {
  yield HEAD;
  yield* piecesOf(input.pages(), (entry) => {
    const isLeftOut = input.isMasked && isMaskedValue(entry.value);
    return `${isLeftOut ? '# ' : ''}${putOf(entry)}\n`;
  });
}

function putOf({ key, value }: Entry): string {
  if (key.length > MAX_ARGUMENT) throw cannotHold(key, 'keyTooLong');
  return shellLine({ words: ['put'], args: [key, value] }).line;
}
