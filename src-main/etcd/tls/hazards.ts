/** How the identifiers of X9.62's field types begin, 1.2.840.10045.1. Only a curve that is spelled out has one (RFC 3279, 2.3.5). */
const FIELD_TYPE = Buffer.from('2a8648ce3d01', 'hex');
/** The identifier of CRL distribution points, 2.5.29.31. */
const DISTRIBUTION_POINTS = Buffer.from('551d1f', 'hex');
/** The longest certificate that may have them, about 12 kB. Characters of PEM. */
const LONGEST_WITH_POINTS = 2 ** 14;

/** Why OpenSSL must not parse a PEM text; null when it may. It decrypts a certificate whose password is empty, which could hide a curve. */
export function hazardIn(pem: string): 'explicit-curve' | 'huge-certificate' | 'encrypted' | null {
  if (hasExplicitCurve(pem)) return 'explicit-curve';
  if (pem.split('-----').some(isCostly)) return 'huge-certificate';
  return pem.includes('DEK-Info') ? 'encrypted' : null;
}

/**
 * Whether a PEM text has a key or certificate whose elliptic curve is given by its parameters instead of its name. Go, and so etcd,
 * refuses those. OpenSSL must not see them: with crafted parameters, a certificate of 400 bytes takes 0.65 s to parse.
 */
function hasExplicitCurve(pem: string): boolean {
  // OpenSSL skips the rest of a line after a NUL, which could split the identifier here but not there.
  const nul = pem.indexOf('\0');
  if (nul >= 0 && pem.includes('-----END ', nul)) return true;
  return hasBytes(pem, FIELD_TYPE);
}

/** With crafted distribution points, the cost grows with the square of the size: 14 kB took 0.5 s, and 56 kB took 9 s and 640 MB. */
function isCostly(block: string): boolean {
  return block.length > LONGEST_WITH_POINTS && hasBytes(block, DISTRIBUTION_POINTS);
}

function hasBytes(pem: string, bytes: Buffer): boolean {
  const base64 = pem.replaceAll(/[^A-Za-z\d+/]/g, '');
  // The labels stay in the text, so a block may begin at any of four offsets.
  return [0, 1, 2, 3].some((offset) => Buffer.from(base64.slice(offset), 'base64').includes(bytes));
}
