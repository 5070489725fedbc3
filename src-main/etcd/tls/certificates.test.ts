import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { TestCa } from '../../../test/support/etcd/certificates';
import { readCertificates } from './certificates';

const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 });
const ecdsa = generateKeyPairSync('ec', { namedCurve: 'P-521' });

it.each([
  ['RSA', 'pkcs1', rsa],
  ['RSA', 'pkcs8', rsa],
  ['ECDSA', 'sec1', ecdsa],
  ['ECDSA', 'pkcs8', ecdsa],
  ['Ed25519', 'pkcs8', generateKeyPairSync('ed25519')],
] as const)('an %s key in %s form is found among other blocks', async (_, type, keys) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-keys-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const ca = await TestCa.create(folder);
  const files = await ca.issue('client', { name: 'ann', keys });
  const other = '-----BEGIN EC PARAMETERS-----\nBgUrgQQAIw==\n-----END EC PARAMETERS-----\n';
  const pem = keys.privateKey.export({ type, format: 'pem' }).toString();
  const text = `${other}${pem}${other}`.replaceAll('\n', '\r\n');
  writeFileSync(files.key, text);
  expect(readCertificates({ ca: null, ...files }).key).toBe(text);
});
