import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { readCertificates } from './certificates';
import { hazardIn } from './hazards';

const keyOf = (paramEncoding: 'named' | 'explicit') =>
  generateKeyPairSync('ec', { namedCurve: 'P-256', paramEncoding })
    .privateKey.export({ type: 'pkcs8', format: 'pem' })
    .toString();
const explicit = keyOf('explicit');

it.each(['', 'a\n', 'ab\n', 'abc\n'])('finds an explicit curve after %j', (before) => {
  expect(hazardIn(before + explicit)).toBe('explicit-curve');
});

it('finds one whose lines have text that OpenSSL skips', () => {
  expect(hazardIn(explicit.replaceAll(/^\w{2}|\w{4}(?=.*[^-]$)/gm, '$&\0junk\n'))).toBe('explicit-curve');
});

it('finds none in a named key that ends with a NUL, or in the public CAs', () => {
  expect([`${keyOf('named')}\0`, rootCertificates.join('\n')].map(hazardIn)).toEqual([null, null]);
});

it('treats hundreds of certificates as a hazard, and one of 75 kB', () => {
  const block = (bytes: number) =>
    `-----BEGIN CERTIFICATE-----\n${Buffer.alloc(bytes).toString('base64')}\n-----END CERTIFICATE-----\n`;
  expect([block(200).repeat(600), block(70_000)].map(hazardIn)).toEqual([null, null]);
  expect([block(200).repeat(601), block(75_000)].map(hazardIn)).toEqual(['oversized', 'oversized']);
});

it('treats an encrypted certificate as a hazard', () => {
  const headers = 'Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n';
  expect(hazardIn(`-----BEGIN CERTIFICATE-----\n${headers}AAAA\n-----END CERTIFICATE-----`)).toBe(
    'encrypted',
  );
});

it('a file with an explicit curve is refused', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-test-curve-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const ca = join(folder, 'ca.pem');
  writeFileSync(ca, `${rootCertificates[0]}\n${explicit}`);
  expect(() => readCertificates({ ca, certificate: null, key: null })).toThrow(
    expect.objectContaining({ data: { part: 'ca', path: ca, reason: { kind: 'explicit-curve' } } }),
  );
});

it('finds a relative distribution point in a small certificate after a good one', () => {
  const body = Buffer.from('0603551d1f040830063004a002a100', 'hex').toString('base64');
  const crafted = `-----BEGIN CERTIFICATE-----\n${body}\n-----END CERTIFICATE-----`;
  expect(hazardIn(`${rootCertificates[0]}\n${crafted}`)).toBe('distribution-points');
});
