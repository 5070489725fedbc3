import { createHash } from 'node:crypto';

/**
 * Turns untrusted bytes into a key for a large Map or Set. V8 hashes long strings by their length and numeric ones without a seed,
 * so an attacker could make either kind collide. More than `mostBytes` are therefore hashed, and every key starts with a letter.
 */
export function mapKey(bytes: Buffer, mostBytes: number): string {
  const short = bytes.length > mostBytes ? createHash('sha256').update(bytes).digest() : bytes;
  return `k${short.toString('latin1')}`;
}
