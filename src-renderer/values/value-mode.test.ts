import { language } from '@shared/contract/values';
import { CONTROLS, isPlainText } from '@shared/values/plain';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished, test, vi } from 'vitest';
import { fromHex, toHex } from './hex-text';
import { autoMode, isPlain, isText, readTyped, showStart, showValue } from './value-mode';

const utf8 = (text: string) => new TextEncoder().encode(text);
const anyValue = fc.oneof(fc.uint8Array({ maxLength: 100 }), fc.string({ unit: 'binary' }).map(utf8));

test('any bytes come back from their hex text', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      expect(fromHex(toHex(bytes))).toEqual({ ok: true, bytes: Uint8Array.from(bytes) });
    }),
  );
});

test('the start of JSON is shown as in the whole, wherever it is cut', () => {
  const json = utf8('{"a":[false,-1.5e+10,"x\\u1234"],"b":{"c":null}}');
  for (let end = 1; end <= json.length; end++) {
    const { text, mode } = showStart({ content: json.subarray(0, end), language: null }, utf8('k'));
    expect(mode).toBe('json');
    expect(showValue(json, 'json').text.slice(0, text.trimEnd().length)).toBe(text.trimEnd());
  }
  const text = '[section]\nname = value';
  expect(showStart({ content: utf8(text), language: null }, utf8('k'))).toEqual({ text, mode: 'text' });
});

test('hex digits may be typed in any case, and with blanks between pairs or none', () => {
  expect(fromHex(' 0aFF\n\t10 ')).toEqual({ ok: true, bytes: Uint8Array.of(10, 255, 16) });
});

test.each([
  ['0a f', 3, 'f'],
  ['0a fg', 3, 'fg'],
  ['a b', 0, 'a'],
  ['zz', 0, 'zz'],
])('what is no hex in %j is said to be at %i', (text, at, found) => {
  expect(fromHex(text)).toEqual({ ok: false, at, found });
});

test.each([
  ['', 'text'],
  ['plain, with\ttab\r\n', 'text'],
  ['12', 'text'],
  ['"string"', 'text'],
  [' {"a": 1}', 'json'],
  ['[]', 'json'],
  ['{broken', 'text'],
  ['nul\u0000', 'hex'],
])('%j is best shown as %s', (text, mode) => {
  expect(autoMode(utf8(text))).toBe(mode);
});

test('what is not UTF-8 is best shown as hex, and is no text', () => {
  expect(autoMode(Uint8Array.of(0x61, 0xff))).toBe('hex');
  expect([Uint8Array.of(0x61, 0xff), utf8('nul\u0000'), utf8('')].map(isText)).toEqual([false, true, true]);
});

test.each(['\r', 'a\r', '\u200b', '\u2028'])(
  'a line with thousands of %j, which would hold the window up, is best shown as hex, and is no text',
  (part) => {
    const line = utf8(part.repeat(3000));
    expect([autoMode(line), isText(line), showValue(line, 'text').as]).toEqual(['hex', false, 'escaped']);
    expect(isText(utf8(`${part}\n`.repeat(3000)))).toBe(true);
  },
);

test('so are many lines of them, where what is drawn at once has thousands', () => {
  const lines = (signs: number) => utf8(`${'\u200b'.repeat(signs)}\n`.repeat(1000));
  expect([1999, 100, 10].map((signs) => isText(lines(signs)))).toEqual([false, false, true]);
  expect(isText(utf8('a\r\n'.repeat(400_000)))).toBe(true);
});

describe('a value that is shown', () => {
  it('is the same value when its exact text is read again, in every mode', () => {
    fc.assert(
      fc.property(anyValue, fc.constantFrom(...language.options, 'hex' as const), (value, mode) => {
        const shown = showValue(value, mode);
        if (shown.as !== 'exact') return;
        expect(readTyped(shown.text, mode)).toEqual({ ok: true, bytes: Uint8Array.from(value) });
      }),
    );
  });

  it.each(['\n', '\r\n'])('keeps the line end %j of its JSON', (end) => {
    const text = ['{', '  "a": 1', '}', ''].join(end);
    expect(showValue(utf8(text), 'json')).toEqual({ text, as: 'exact' });
    expect(showValue(utf8(`{"a":1}${end}`), 'json')).toEqual({ text, as: 'formatted' });
  });

  it('is said to be formatted when its blanks differ, and to be escaped when it is not UTF-8', () => {
    expect(showValue(utf8('{"a":1}'), 'json')).toEqual({ text: '{\n  "a": 1\n}', as: 'formatted' });
    expect(showValue(utf8('{\n  "a": 1\n}'), 'json').as).toBe('exact');
    expect(showValue(utf8('{"a":'), 'json')).toEqual({ text: '{"a":', as: 'exact' });
    expect(showValue(Uint8Array.of(0x61, 0xff), 'text')).toEqual({ text: 'a\\xff', as: 'escaped' });
  });

  it('keeps a byte order mark and every line end', () => {
    const value = utf8('\ufeffa\r\nb\r');
    expect(readTyped(showValue(value, 'text').text, 'text')).toEqual({ ok: true, bytes: value });
  });
});

it('a text without signs is not searched for controls again', () => {
  const search = vi.spyOn(CONTROLS, 'test');
  onTestFinished(() => search.mockRestore());
  const value = utf8('{"a": 1}');
  expect([isPlain(value), autoMode(value)]).toEqual([true, 'json']);
  expect(search).not.toHaveBeenCalled();
});

it('the window and the engine agree on which characters a plain text has', () => {
  for (let code = 0; code < 0x100; code++) {
    const text = `a ${String.fromCharCode(code)}`;
    expect(isPlain(utf8(text))).toBe(isPlainText(text));
  }
});
