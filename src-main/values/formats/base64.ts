import { type Base64Variant, base64Variant } from '@shared/contract/values';
import { isJson } from '@shared/values/json';
import { type Format, EncodeError } from '../format/format';

const withoutLineEnds = (value: Buffer) => value.toString('latin1').replace(/\r?\n/g, '');

/** RFC 4648, in both alphabets. An edit keeps the alphabet, the padding and the length of the lines. */
export const base64: Format = {
  language: null,
  detect: (value) => (/^[\w+/-]{2}[\w+/=-]{2}/.test(value.toString('latin1', 0, 4)) ? 'possible' : null),
  decode: (value) => read(value).content,
  encode: (content, before) => inLinesOf(before, digitsOf(content, read(before).variants[0])),
  variants(content, before) {
    const all = read(before).variants.map((variant) => ({ variant, digits: digitsOf(content, variant) }));
    return all
      .filter((each) => each === all.find(({ digits }) => digits === each.digits))
      .map(({ variant, digits }) => ({ variant, value: inLinesOf(before, digits) }));
  },
};

/** The content of a value, and the variants that write it that way. */
function read(value: Buffer): { content: Buffer; variants: [Base64Variant, ...Base64Variant[]] } {
  const digits = withoutLineEnds(value);
  // Node skips what is no digit.
  const content = Buffer.from(digits, 'base64');
  const [first, ...others] = base64Variant.options.filter((each) => digitsOf(content, each) === digits);
  if (!first) throw new EncodeError();
  return { content, variants: [first, ...others] };
}

function digitsOf(content: Buffer, variant: Base64Variant): string {
  const digits = content.toString(variant.startsWith('url') ? 'base64url' : 'base64').replaceAll('=', '');
  return variant.endsWith('Unpadded') ? digits : digits.padEnd(Math.ceil(digits.length / 4) * 4, '=');
}

function inLinesOf(model: Buffer, digits: string): Buffer {
  const text = model.toString('latin1');
  const lineEnd = text.includes('\r') ? '\r\n' : '\n';
  const width = text.trimEnd().indexOf(lineEnd);
  const lines = width > 0 ? digits.replace(new RegExp(`.{${width}}(?!$)`, 'g'), `$&${lineEnd}`) : digits;
  return Buffer.from(text.endsWith(lineEnd) ? lines + lineEnd : lines);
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
