/** The identifier of CRL distribution points, 2.5.29.31, after its length. */
const EXTENSION = Buffer.from('03551d1f', 'hex');
const [BOOLEAN, OCTETS, SEQUENCE, FIRST_FIELD, ISSUER] = [0x01, 0x04, 0x30, 0xa0, 0xa2];
/** Every byte that can follow the identifier of an extension in BER. If another one follows, the match is a coincidence. */
const NEXT = new Set([BOOLEAN, OCTETS, 0x1f, 0x21, 0x24, 0x3f]);
/** Real certificates have a few. */
const MOST_POINTS = 32;

/**
 * Whether bytes contain CRL distribution points other than a short list of full names or issuers in DER (RFC 5280, 4.2.1.13). A certificate
 * of 56 kB whose points are relative to a long issuer took OpenSSL 9 s and 640 MB, and BoringSSL as much.
 */
export function hasOddPoints(bytes: Buffer): boolean {
  for (let at = bytes.indexOf(EXTENSION); at >= 0; at = bytes.indexOf(EXTENSION, at + 1)) {
    const rest = bytes.subarray(at + EXTENSION.length);
    if (NEXT.has(rest[0] ?? 0) && !areFullNames(rest)) return true;
  }
  return false;
}

function areFullNames(extension: Buffer): boolean {
  const value = first(OCTETS, first(BOOLEAN, extension)?.rest ?? extension);
  let points = first(SEQUENCE, value?.content)?.content;
  for (let count = 0; points?.length !== 0; count++) {
    const point = first(SEQUENCE, points);
    const name = first(FIRST_FIELD, point?.content);
    const known = name ? first(FIRST_FIELD, name.content) : first(ISSUER, point?.content);
    if (count === MOST_POINTS || !known) return false;
    points = point?.rest;
  }
  return true;
}

/** Splits off the first element; null unless it has that tag, and a definite length below 64 KiB. */
function first(tag: number, bytes?: Buffer): { readonly content: Buffer; readonly rest: Buffer } | null {
  const length = bytes?.[1] ?? 0x80;
  const start = length < 0x80 ? 2 : 2 + length - 0x80;
  if (bytes?.[0] !== tag || length === 0x80 || start > Math.min(4, bytes.length)) return null;
  const end = start + (start === 2 ? length : bytes.readUIntBE(2, start - 2));
  return end > bytes.length ? null : { content: bytes.subarray(start, end), rest: bytes.subarray(end) };
}
