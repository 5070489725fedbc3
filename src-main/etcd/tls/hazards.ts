import type { PemHazard } from '@shared/contract/base/reasons';
import { hasOddPoints } from './distribution-points';

/** How the identifiers of X9.62's field types begin, 1.2.840.10045.1. Only a curve that is spelled out has one (RFC 3279, 2.3.5). */
const FIELD_TYPE = Buffer.from('2a8648ce3d01', 'hex');

/** This leaves room for a bundle of all public CAs. Each certificate takes a millisecond or two to parse. */
const MOST_BLOCKS = 600;
/** A typical certificate is about 2,000 characters long. */
const LONGEST_BLOCK = 100_000;

/** Why OpenSSL must not parse a PEM text; null when it may. It decrypts a certificate whose password is empty, which could hide a curve. */
export function hazardIn(pem: string): PemHazard | null {
  const blocks = pem.split('-----BEGIN ').slice(1);
  if (blocks.length > MOST_BLOCKS || blocks.some(({ length }) => length > LONGEST_BLOCK)) return 'oversized';
  const base64 = pem.replaceAll(/[^A-Za-z\d+/]/g, '');
  // The labels stay in the text, so a block may begin at any of four offsets.
  const readings = [0, 1, 2, 3].map((offset) => Buffer.from(base64.slice(offset), 'base64'));
  if (hasExplicitCurve(pem, readings)) return 'explicit-curve';
  if (readings.some(hasOddPoints)) return 'distribution-points';
  return pem.includes('DEK-Info') ? 'encrypted' : null;
}

/**
 * Whether a PEM text has a key or certificate whose elliptic curve is given by its parameters instead of its name. Go, and so etcd,
 * refuses those. OpenSSL must not see them: with crafted parameters, a certificate of 400 bytes takes 0.65 s to parse.
 */
function hasExplicitCurve(pem: string, readings: readonly Buffer[]): boolean {
  // OpenSSL skips the rest of a line after a NUL, which could split the identifier here but not there.
  const nul = pem.indexOf('\0');
  if (nul >= 0 && pem.includes('-----END ', nul)) return true;
  return readings.some((bytes) => bytes.includes(FIELD_TYPE));
}
