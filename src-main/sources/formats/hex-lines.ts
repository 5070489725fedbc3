import { bytesOfHex } from './fields';
import type { FileEntry, FileInput, Reader } from './format';

/** An export of etcd-workbench: `2F61`. */
export const readWorkbench = pairReader(bytesOfHex);

/** The output of `etcdctl get --hex`: `\x2f\x61`. */
export const readEtcdctlHex = pairReader((input, text, line) => {
  const digits = text.replace(/\\x(..)/g, '$1');
  if (digits.length * 2 !== text.length) throw input.damaged(line, 'encoding');
  return bytesOfHex(input, digits, line);
});

/** Reads two lines for each key: the key, then its value. An empty value is an empty line. */
function pairReader(decode: (input: FileInput, text: string, line: number) => Uint8Array): Reader {
  return async function* (input) {
    let [line, isEmpty] = [0, true];
    let key: Uint8Array | null = null;
    for await (const lines of input.lines()) {
      const page: FileEntry[] = [];
      for (const text of lines) {
        const bytes = decode(input, text.trim(), ++line);
        if (key) page.push({ key, value: bytes, line: line - 1 });
        key = key || bytes.length === 0 ? null : bytes;
      }
      isEmpty &&= page.length === 0;
      yield page;
    }
    if (key) throw input.damaged(line, 'cut');
    if (isEmpty) throw input.damaged(1, 'empty');
  };
}
