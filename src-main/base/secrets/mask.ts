import { isUtf8 } from 'node:buffer';
import { constants, unzipSync } from 'node:zlib';
import { jsonOf } from '@shared/values/json';
import { CONTROLS } from '@shared/values/plain';
import { MASK } from '@shared/values/secrets';
import { maskFields } from './fields';
import { maskForms } from './forms';

/** Up to its end, or to the end of a text that was cut. */
const PRIVATE_KEY = /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY[A-Z ]{0,6}-----)[^]*?(?=-----END |$)/g;
/** Each has the text before a password in its group, and ends before an @. */
const PASSWORDS_IN_ADDRESSES = [
  // A password may be a long token, or base64 with slashes; digits before a slash are a port. Each try ends at the next "://".
  /(:\/\/[^\s:/"]*:)(?:[^\s/"]+|(?!\d+\/)[\w+=/\\.~!$%*#?&^-]+)(?=@)/g,
  // Redis takes a password without a user.
  /(\brediss?:\/\/)[^\s:/"]+(?=@)/g,
  /(\bjdbc:oracle:\w+:\w+\/)[^\s"@]+(?=@)/g,
];
/** The DSN of Go's driver for MySQL: `user:password@tcp(host)/db`. */
const BEFORE_TCP = /(?<![^\s"'=>])([\w.-]+:)[^\s"]{1,200}(?=@(?:tcp|unix)\()/g;

/** In JSON or YAML, however it is quoted, tagged or escaped. */
const KIND_SECRET = /\bkind\\*["']?\s*:\s*(?:[&!]\S{0,64}\s+){0,2}\\*["']?Secret(?:List)?\b/;
/** kubectl writes the data before the kind, which a cut may have taken. */
const DATA_FIRST = /apiVersion\W+v1\W+data\W/;
/** The data stands somewhere else in the text. */
const ALIASED_DATA = /[dD]ata["']?: +\*|<<: +\*/;

/** A string in JSON or YAML. A cut text may end inside its last one. */
const STRING = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?/g;
const DIGIT = String.raw`[\w+/-]`;
/** Four digits that stand for three bytes of ASCII. Testing a short word for them saves decoding each name in camel case. */
const OF_ASCII = `[A-Za-f][A-HQ-Xg-nw-z0-3][ABEFIJMNQRUVYZcdghklopstwx014589]${DIGIT}`;
const FURTHER_LINE = String.raw`(?<=${DIGIT}{40})\r?\n[ \t]*${DIGIT}+(?==*(?:[\r\n"']|$))`;
/** A word of base64, which may be wrapped. */
const BASE64 = new RegExp(
  `(?<!${DIGIT})(?:(?:${OF_ASCII}){2}${DIGIT}{3,}|${DIGIT}{32,})(?:${FURTHER_LINE})*={0,2}`,
  'g',
);

/** Strings and encodings inside each other. What is deeper is hidden. */
const MAX_DEPTH = 8;
/** A text that masking makes longer by more than this is hidden whole. Characters. */
const MAX_GROWTH = 80_000;

/**
 * The text without what must not be on a projector: the data of a Kubernetes Secret, private keys, passwords in URLs and
 * DSNs, well-known tokens, and fields that are named like secrets, also inside strings and base64. It is the same text when it has none.
 */
export function maskText(text: string, depth = 0): string {
  if (depth > MAX_DEPTH) return MASK;
  const isSecretObject =
    hasSecretObject(text) || (depth > 0 && DATA_FIRST.test(text) && !text.includes('ConfigMap'));
  if (isSecretObject && ALIASED_DATA.test(text)) return MASK;
  let masked = text.includes('\\') ? text.replace(STRING, (string) => maskString(string, depth)) : text;
  if (masked.includes('PRIVATE KEY')) masked = masked.replace(PRIVATE_KEY, `$1${MASK}`);
  if (masked.includes('@')) masked = maskAddresses(masked);
  masked = maskFields(maskForms(masked), isSecretObject);
  if (hasBothCases(masked))
    masked = masked.replace(BASE64, (word) => (hidesSecret(word, depth) ? MASK : word));
  return masked.length - text.length > MAX_GROWTH ? MASK : masked;
}

/** Whether a text has a Kubernetes Secret anywhere. */
export function hasSecretObject(text: string): boolean {
  return text.includes('Secret') && KIND_SECRET.test(text);
}

function maskAddresses(text: string): string {
  const patterns = /@(?:tcp|unix)\(/.test(text)
    ? [...PASSWORDS_IN_ADDRESSES, BEFORE_TCP]
    : PASSWORDS_IN_ADDRESSES;
  return patterns.reduce((masked, pattern) => masked.replace(pattern, `$1${MASK}`), text);
}

function maskString(string: string, depth: number): string {
  if (!string.includes('\\')) return string;
  const inside = jsonOf(string) ?? jsonOf(`${string.replace(/\\u\w{0,3}$/, '')}"`);
  if (typeof inside !== 'string') return string;
  const masked = maskText(inside, depth + 1);
  return masked === inside ? string : JSON.stringify(masked);
}

/** Base64 has both. Most long words are paths, IDs and names, which have one case. */
function hasBothCases(text: string): boolean {
  return /[A-Z]/.test(text) && /[a-z]/.test(text);
}

function hidesSecret(base64: string, depth: number): boolean {
  return hasBothCases(base64) && maskBytes(Buffer.from(base64, 'base64'), depth + 1) !== null;
}

/** A Kubernetes Secret in protobuf or CBOR, where each name follows its length. */
const ENCODED_SECRET = /^k8s.{5}v1..Secret|kind[Ff]Secret/s;
/** PKCS #1, PKCS #8 and SEC 1 begin with a sequence and its version. */
const DER_PRIVATE_KEY = /^0(?:\x82..|\x81.|[^\x80-\xff])\x02\x01(?:\0[0\x02]|\x01\x04)/s;
/** Binary formats have no separators to go by. Short words would occur in random bytes. */
const WORD_IN_BINARY =
  /passw(?:or)?d|passphrase|secret|token|api_?key|private[ _]?key|(?:pass|pwd) ?[=:] ?\w{3}|\w{3}:\/\/[\w.-]*:[!-~]{1,200}@/i;

/** A binary format has a control character this early, as Git assumes too. Characters. */
const SNIFFED = 8000;

/** As `maskText`, for any bytes; null when they have no secret. What is not text is hidden whole. */
export function maskBytes(bytes: Buffer, depth = 0): string | null {
  const text = isUtf8(bytes) ? bytes.toString() : null;
  if (text !== null && !CONTROLS.test(text.slice(0, SNIFFED))) {
    const masked = maskText(text, depth);
    return masked === text ? null : masked;
  }
  const inflated = depth < MAX_DEPTH ? inflate(bytes) : null;
  if (inflated) return maskBytes(inflated, depth + 1) && MASK;
  const latin1 = bytes.toString('latin1');
  if (ENCODED_SECRET.test(latin1) || DER_PRIVATE_KEY.test(latin1)) return MASK;
  // Without its zeros, UTF-16 reads as text.
  const readable = latin1.replaceAll('\0', '');
  return WORD_IN_BINARY.test(readable) || hasSecretObject(readable) ? MASK : null;
}

/** Of compressed bytes that make more than `MAX_INFLATED`, only the start is read. Deflate packs about 1000 to 1 at most. Bytes. */
const [MAX_INFLATED, SAFE_START] = [2 ** 21, 1024];

/** What gzip or zlib holds, as far as the bytes go; null for other bytes. */
function inflate(bytes: Buffer): Buffer | null {
  const header = bytes.length < 2 ? 0 : bytes.readUInt16BE();
  if (header !== 0x1f8b && !(header >> 8 === 0x78 && header % 31 === 0)) return null;
  try {
    return unzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: MAX_INFLATED });
  } catch {
    return bytes.length > SAFE_START ? inflate(bytes.subarray(0, SAFE_START)) : null;
  }
}
