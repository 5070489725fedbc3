import { isJson } from '@shared/values/json';
import { type Format, EncodeError } from '../format/format';

const withoutLineEnds = (value: Buffer) => value.toString('latin1').replace(/\r?\n/g, '');

/** RFC 4648, in both alphabets. An edit keeps the alphabet, the padding and the length of the lines. */
export const base64: Format = {
  language: null,
  detect: (value) => (/^[\w+/-]{2}[\w+/=-]{2}/.test(value.toString('latin1', 0, 4)) ? 'possible' : null),
  decode(value) {
    const digits = withoutLineEnds(value);
    // Node skips what is no digit.
    const content = Buffer.from(digits, 'base64');
    if (writtenLike(digits, content) !== digits) throw new EncodeError();
    return content;
  },
  encode(content, before) {
    const digits = writtenLike(withoutLineEnds(before), content);
    const text = before.toString('latin1');
    const lineEnd = text.includes('\r') ? '\r\n' : '\n';
    const width = text.trimEnd().indexOf(lineEnd);
    const lines = width > 0 ? digits.replace(new RegExp(`.{${width}}(?!$)`, 'g'), `$&${lineEnd}`) : digits;
    return Buffer.from(text.endsWith(lineEnd) ? lines + lineEnd : lines);
  },
};

/** Where `model` shows only its alphabet or only its padding, the usual pairs decide: base64 is padded, and base64url is not. */
function writtenLike(model: string, content: Buffer): string {
  const lacksPadding = model.length % 4 !== 0;
  const isUrl = /[_-]/.test(model) || (lacksPadding && !/[+/]/.test(model));
  const isPadded = !lacksPadding && (!isUrl || model.endsWith('='));
  const digits = content.toString(isUrl ? 'base64url' : 'base64').replaceAll('=', '');
  return isPadded ? digits.padEnd(Math.ceil(digits.length / 4) * 4, '=') : digits;
}

/** RFC 7519. It is only read, because an edit would break its signature, which is not checked. */
export const jwt: Format = {
  language: 'json',
  detect: (value) => (value.toString('latin1', 0, 3) === 'eyJ' ? 'likely' : null),
  decode(value) {
    const [header = '', payload = '', signature, ...more] = value.toString().trimEnd().split('.');
    if (signature === undefined || more.length > 0 || /[^\w-]/.test(header + payload + signature))
      throw new EncodeError();
    return Buffer.from(`{"header":${jsonIn(header)},"payload":${jsonIn(payload)}}`);
  },
};

/** The text itself, so that long numbers stay exact. */
function jsonIn(part: string): string {
  const json = Buffer.from(part, 'base64url').toString();
  if (!isJson(json)) throw new EncodeError();
  return json;
}
