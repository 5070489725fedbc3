import { generateKeyPairSync } from 'node:crypto';
import { expect, it } from 'vitest';
import { usableKeyIn } from './private-key';

const rsa = generateKeyPairSync('rsa', { modulusLength: 1024 });
const ecdsa = generateKeyPairSync('ec', { namedCurve: 'P-521' });

it.each([
  ['RSA', 'pkcs1', rsa],
  ['RSA', 'pkcs8', rsa],
  ['ECDSA', 'sec1', ecdsa],
  ['ECDSA', 'pkcs8', ecdsa],
  ['Ed25519', 'pkcs8', generateKeyPairSync('ed25519')],
] as const)('finds a key of %s as %s among other blocks', (_, type, { privateKey }) => {
  const pem = privateKey.export({ type, format: 'pem' }).toString();
  const other = '-----BEGIN EC PARAMETERS-----\nBgUrgQQAIw==\n-----END EC PARAMETERS-----\n';
  expect(usableKeyIn(`${other}${pem}${other}`.replaceAll('\n', '\r\n'))).toBe(pem);
});
