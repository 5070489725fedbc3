import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { TestCa } from '../../../test/support/etcd/certificates';
import { readCertificates } from './certificates';
import { pemOf } from './pem';

const folder = mkdtempSync(join(tmpdir(), 'quorate-pem-'));
afterAll(() => rmSync(folder, { recursive: true }));
const pem = readFileSync((await TestCa.create(folder)).file, 'utf8');
const { raw } = new X509Certificate(pem);

it.each([
  ['DER', raw],
  ['base64 of PEM', `${btoa(pem)}\n`],
  ['base64 of DER, in lines', raw.toString('base64').replaceAll(/.{64}/g, '$&\r\n')],
  ['UTF-16', Buffer.from(`\ufeff${pem}`, 'utf16le')],
  ['base64 in UTF-16', Buffer.from(`\ufeff${btoa(pem)}\r\n`, 'utf16le')],
  ['PEM below a name in Latin-1', Buffer.from(`friendlyName: Größe\n${pem}`, 'latin1')],
])('a certificate in %s is read', (_, content) => {
  const ca = join(folder, 'other.crt');
  writeFileSync(ca, content);
  const read = readCertificates({ ca, certificate: null, key: null });
  expect(new X509Certificate(String(read.ca)).raw).toEqual(raw);
});

it.each([
  ['pkcs1', generateKeyPairSync('rsa', { modulusLength: 1024 })],
  ['sec1', generateKeyPairSync('ec', { namedCurve: 'P-256' })],
  ['pkcs8', generateKeyPairSync('ed25519')],
] as const)('a key in DER, as %s, is read', (type, { privateKey }) => {
  const read = pemOf(privateKey.export({ format: 'der', type }));
  expect(createPrivateKey(read).equals(privateKey)).toBe(true);
});

it.each(['', '\n', 'hello', 'This is no certificate.'])('%j holds nothing', (text) => {
  expect(pemOf(Buffer.from(text))).toBe('');
});
