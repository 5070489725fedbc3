import { type StreamParser, StringStream } from '@codemirror/language';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { lineModes } from './line-modes';

/** Throws where a mode would hang the test. */
class BoundedStream extends StringStream {
  #looks = 0;

  override eol(): boolean {
    if (++this.#looks > 1000) throw new Error('The mode does not advance.');
    return super.eol();
  }
}

function tokensOf(mode: StreamParser<unknown>, text: string) {
  const state = mode.startState?.(2);
  return text.split('\n').flatMap((line) => {
    const tokens = [];
    for (const stream = new BoundedStream(line, 2, 2); !stream.eol(); stream.start = stream.pos)
      tokens.push({ style: mode.token(stream, state), text: line.slice(stream.start, stream.pos) });
    return tokens;
  });
}

it('a TOML string may have several lines that end in CRLF', () => {
  const tokens = tokensOf(lineModes.toml, 'motd = """\r\nhello\r\n"""\r\nport = 1\r\n');
  expect(tokens).toContainEqual({ style: 'string', text: 'hello\r' });
  expect(tokens).toContainEqual({ style: 'number', text: '1' });
});

it.each(Object.entries(lineModes))('%s leaves a long line plain, and colours the next one', (_, mode) => {
  const long = `a=${'1111:'.repeat(2500)}`;
  const [first, ...rest] = tokensOf(mode, `${long}\n# b`);
  expect(first).toEqual({ style: null, text: long });
  expect(rest).toEqual([{ style: 'comment', text: '# b' }]);
});

it.each(Object.entries(lineModes))('%s reads any text to its end', (_, mode) => {
  const unit = fc.constantFrom('"""', "'''", ...'"\'\\[]=:#a1 \0\n\r\x85\u2028\u2029\ud800'.split(''));
  const readsAll = fc.property(fc.string({ unit, maxLength: 30, size: 'max' }), (text) => {
    const read = tokensOf(mode, text).map((token) => token.text);
    expect(read.join('')).toBe(text.replaceAll('\n', ''));
  });
  fc.assert(readsAll, { numRuns: 5000 });
});
