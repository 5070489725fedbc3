import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { readCertificates } from './certificates';
import { hasExplicitCurve } from './curves';

const keyOf = (paramEncoding: 'named' | 'explicit') =>
  generateKeyPairSync('ec', { namedCurve: 'P-256', paramEncoding })
    .privateKey.export({ type: 'pkcs8', format: 'pem' })
    .toString();
const explicit = keyOf('explicit');

it.each(['', 'a\n', 'ab\n', 'abc\n'])('finds an explicit curve after %j', (before) => {
  expect(hasExplicitCurve(before + explicit)).toBe(true);
});

it('finds one whose lines have text that OpenSSL skips', () => {
  expect(hasExplicitCurve(explicit.replaceAll(/^\w{2}|\w{4}(?=.*[^-]$)/gm, '$&\0junk\n'))).toBe(true);
});

it('finds none in a named key that ends with a NUL, or in the public CAs', () => {
  expect([`${keyOf('named')}\0`, rootCertificates.join('\n')].map(hasExplicitCurve)).toEqual([false, false]);
});

it('a file with one is refused', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-test-curve-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const ca = join(folder, 'ca.pem');
  writeFileSync(ca, `${rootCertificates[0]}\n${explicit}`);
  expect(() => readCertificates({ ca, certificate: null, key: null })).toThrow(
    expect.objectContaining({ data: { part: 'ca', path: ca, reason: { kind: 'explicit-curve' } } }),
  );
});
