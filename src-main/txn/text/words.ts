import { LineMistake } from './mistake';

/** The escapes of one letter that Go and bash share. */
const LETTERS: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  '"': '"',
  "'": "'",
};
const ESCAPE = /(\\(?:x[\da-fA-F]{2}|[0-3][0-7]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|.))/s;

/** The bytes of what stands between the quotes of a Go string, or of a shell's `$'…'`. */
function unescaped(inside: string): Buffer {
  return Buffer.concat(
    inside.split(ESCAPE).map((part, at) => (at % 2 ? escapedBytes(part) : Buffer.from(part))),
  );
}

function escapedBytes(escape: string): Buffer {
  const [letter, digits] = [escape.charAt(1), escape.slice(2)];
  if (digits === '') {
    const char = LETTERS[letter];
    if (char === undefined) throw new LineMistake('escape', escape);
    return Buffer.from(char);
  }
  if (/\d/.test(letter)) return Buffer.of(Number.parseInt(letter + digits, 8));
  const code = Number.parseInt(digits, 16);
  if (letter === 'x') return Buffer.of(code);
  if (code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) throw new LineMistake('escape', escape);
  return Buffer.from(String.fromCodePoint(code));
}

/** A word or a part of one, and where the text goes on after it. */
interface Piece {
  readonly bytes: Buffer;
  readonly end: number;
}

/** What stands between the quote at `start` and the next one like it. */
function quotedAt(text: string, start: number, hasEscapes: boolean): { inside: string; end: number } {
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === text[start]) return { inside: text.slice(start + 1, at), end: at + 1 };
    if (hasEscapes && text[at] === '\\') at++;
  }
  throw new LineMistake('quote');
}

/** The string with escapes whose opening quote is at `start`. */
export function stringAt(text: string, start: number): Piece {
  const { inside, end } = quotedAt(text, start, true);
  return { bytes: unescaped(inside), end };
}

function literalAt(text: string, start: number): Piece {
  const { inside, end } = quotedAt(text, start, false);
  return { bytes: Buffer.from(inside), end };
}

/** What a sticky pattern matches at `at`; '' for no match. */
function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

/** The words of an operation, as `etcdctl txn` splits them: Go strings, literal strings in single quotes, and bare words. */
export function txnWords(line: string): Buffer[] {
  const words: Buffer[] = [];
  for (let at = 0; at < line.length; at += matchAt(/[ \t]*/y, line, at).length) {
    const { bytes, end } = txnWordAt(line, at);
    words.push(bytes);
    at = end;
  }
  return words;
}

function txnWordAt(line: string, at: number): Piece {
  if (line[at] === '"') return stringAt(line, at);
  if (line[at] === "'") return literalAt(line, at);
  const bare = matchAt(/[^ \t]+/y, line, at);
  return { bytes: Buffer.from(bare), end: at + bare.length };
}

/** The words of one command, as bash splits them. Refuses what only a shell can do: variables, pipes and further commands. */
export function shellWords(command: string): Buffer[] {
  const words: Buffer[][] = [];
  for (let at = 0, isInWord = false; at < command.length;) {
    const gap = matchAt(isInWord ? /[ \t]+|\\\n/y : /[ \t]+|\\\n|#.*/y, command, at);
    if (gap === '') {
      const { bytes, end } = shellPieceAt(command, at);
      if (isInWord) words.at(-1)?.push(bytes);
      else words.push([bytes]);
      [at, isInWord] = [end, true];
    } else {
      at += gap.length;
      isInWord &&= gap === '\\\n';
    }
  }
  return words.map((pieces) => Buffer.concat(pieces));
}

function shellPieceAt(command: string, at: number): Piece {
  if (command.startsWith("$'", at)) return stringAt(command, at + 1);
  if (command[at] === "'") return literalAt(command, at);
  if (command[at] === '"') {
    const { inside, end } = quotedAt(command, at, true);
    const text = inside.replace(/\\(["$`\\])|\\\n|(`|\$[\w{(])/g, (_, char = '', expansion?: string) => {
      if (expansion) throw new LineMistake('shell', expansion.charAt(0));
      return String(char);
    });
    return { bytes: Buffer.from(text), end };
  }
  if (command[at] === '\n') throw new LineMistake('secondCommand');
  const bare = matchAt(/\\.|[^ \t\n'"\\$`|&;<>()]+/uy, command, at);
  if (bare === '') throw new LineMistake('shell', command.charAt(at));
  return { bytes: Buffer.from(bare.replace(/^\\/, '')), end: at + bare.length };
}
