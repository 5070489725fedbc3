import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hostKeyFailure, knownKeys, trustedKeysFile, trustKey } from './known-hosts';

const keyOf = (name: string) => Buffer.from(`\0\0\0\x0bssh-ed25519${name}`).toString('base64');
const [shown, other] = [keyOf('shown'), keyOf('other')];

function folderWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'known-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(trustedKeysFile(folder), text);
  return folder;
}

test.each([
  ['one of several names', `a,DB.example ssh-ed25519 ${shown} note\r\n`, undefined],
  ['a pattern', `*.example ssh-ed25519 ${shown}`, undefined],
  [
    'an old key beside the new one',
    `db.example ssh-ed25519 ${other}\ndb.example ssh-ed25519 ${shown}`,
    undefined,
  ],
  ['an excluded name', `*.example,!db.* ssh-ed25519 ${shown}`, 'SSH_HOST_KEY_UNKNOWN'],
  ['another port', `[db.example]:2222 ssh-ed25519 ${shown}`, 'SSH_HOST_KEY_UNKNOWN'],
  ['a comment', `#x,db.example ssh-ed25519 ${shown}`, 'SSH_HOST_KEY_UNKNOWN'],
  ['an authority', `@cert-authority * ssh-ed25519 ${shown}`, 'SSH_HOST_KEY_UNKNOWN'],
  ['another key that is revoked', `@revoked * ssh-ed25519 ${other}`, 'SSH_HOST_KEY_UNKNOWN'],
  ['another key', `db.example ssh-ed25519 ${other}`, 'SSH_HOST_KEY_CHANGED'],
  ['a key of another type', `db.example ssh-rsa ${other}`, 'SSH_HOST_KEY_CHANGED'],
  [
    'a revoked key',
    `db.example ssh-ed25519 ${shown}\n@revoked * ssh-ed25519 ${shown}`,
    'SSH_HOST_KEY_REVOKED',
  ],
])('known_hosts with %s', async (_name, text, code) => {
  const known = await knownKeys('db.example', [trustedKeysFile(folderWith(text)), join(tmpdir(), 'none')]);
  expect(hostKeyFailure('db.example', Buffer.from(shown, 'base64'), known)?.code).toBe(code);
});

test('a key is trusted once, on a line of its own, and never in place of another', async () => {
  const folder = folderWith('# mine');
  await trustKey({ host: 'db', key: shown }, folder);
  await trustKey({ host: 'db', key: shown }, folder);
  await expect(trustKey({ host: 'db', key: other }, folder)).rejects.toThrow('SSH_HOST_KEY_CHANGED');
  await expect(trustKey({ host: 'x', key: 'AAAA' }, folder)).rejects.toThrow('BAD_INPUT');
  expect(readFileSync(trustedKeysFile(folder), 'utf8')).toBe(`# mine\ndb ssh-ed25519 ${shown}\n`);
});
