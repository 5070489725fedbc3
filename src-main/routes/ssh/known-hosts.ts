import { createHash, createHmac } from 'node:crypto';
import { join } from 'node:path';
import { glob } from 'ssh-config';
import { Failure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { PRIVATE_FILE } from '../../base/files/modes';
import { openRegular, readRegular } from '../../base/files/regular-file';

/** A line of a known_hosts file; see sshd(8). `key` is in base64. */
export interface KnownKey {
  readonly type: string;
  readonly key: string;
  readonly isRevoked: boolean;
  readonly path: string;
  readonly line: number;
}

/** The algorithms with which a host proves each type of key. */
const ALGORITHMS = {
  'ssh-ed25519': ['ssh-ed25519'],
  'ecdsa-sha2-nistp256': ['ecdsa-sha2-nistp256'],
  'ecdsa-sha2-nistp384': ['ecdsa-sha2-nistp384'],
  'ecdsa-sha2-nistp521': ['ecdsa-sha2-nistp521'],
  'ssh-rsa': ['rsa-sha2-512', 'rsa-sha2-256', 'ssh-rsa'],
} as const;

/** The file with the keys that the user has trusted in Quorate. ssh's own files are only read. */
export function trustedKeysFile(dataFolder: string): string {
  return join(dataFolder, 'known_hosts');
}

/** As `ssh-keygen -l` prints it. */
export function fingerprintOf(key: Buffer): string {
  return `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`;
}

/** The keys that `files` have for a host, which is `name` or `[name]:port`. Certificate authorities are left out. */
export async function knownKeys(host: string, files: readonly string[]): Promise<KnownKey[]> {
  const inFile = async (path: string) =>
    (await readRegular(path).catch(() => '')).split('\n').flatMap((text, index) => {
      const [, marker, names = '', type = '', key = ''] =
        /^\s*(?:(@\S+)\s+)?([^#\s]\S*)\s+(\S+)\s+(\S+)/.exec(text) ?? [];
      const isRevoked = marker === '@revoked';
      const applies = (marker === undefined || isRevoked) && type in ALGORITHMS && isNamed(host, names);
      return applies ? [{ type, key, isRevoked, path, line: index + 1 }] : [];
    });
  return (await Promise.all(files.map(inFile))).flat();
}

function isNamed(host: string, names: string): boolean {
  if (!names.startsWith('|1|')) return glob(names.toLowerCase(), host);
  const [salt = '', hash] = names.slice(3).split('|');
  return createHmac('sha1', Buffer.from(salt, 'base64')).update(host).digest('base64') === hash;
}

/** The algorithms to ask for first, so that a host with several keys shows one that is known. */
export function algorithmsOf(known: readonly KnownKey[]) {
  return Object.entries(ALGORITHMS).flatMap(([type, algorithms]) =>
    known.some((each) => each.type === type && !each.isRevoked) ? [...algorithms] : [],
  );
}

/**
 * Why the key that a host shows cannot be accepted; null if it can. A key of another type than the known ones counts as
 * changed, because an impostor chooses the type.
 */
export function hostKeyFailure(host: string, shown: Buffer, known: readonly KnownKey[]): Failure | null {
  const [key, fingerprint] = [shown.toString('base64'), fingerprintOf(shown)];
  const at = ({ path, line }: KnownKey) => ({ host, fingerprint, path, line });
  const revoked = known.find((each) => each.isRevoked && each.key === key);
  if (revoked) return new Failure('SSH_HOST_KEY_REVOKED', at(revoked));
  if (known.some((each) => each.key === key)) return null;
  const other = known.find((each) => !each.isRevoked);
  if (other) return new Failure('SSH_HOST_KEY_CHANGED', at(other));
  return new Failure('SSH_HOST_KEY_UNKNOWN', { host, keyType: typeOf(shown), fingerprint, key });
}

/** A public key begins with the length and the name of its type (RFC 4253, 6.6). */
function typeOf(key: Buffer): string {
  return key.length < 4 ? '' : key.toString('latin1', 4, 4 + key.readUInt32BE(0));
}

/** Adds a key to the trusted ones, unless it is known. Fails with SSH_HOST_KEY_CHANGED if another is trusted for the host. */
export async function trustKey(
  { host, key }: { readonly host: string; readonly key: string },
  dataFolder: string,
): Promise<void> {
  const [path, shown] = [trustedKeysFile(dataFolder), Buffer.from(key, 'base64')];
  if (!Object.hasOwn(ALGORITHMS, typeOf(shown)))
    throw new Failure('BAD_INPUT', { field: 'key', reason: { kind: 'refused', received: key } });
  const failure = hostKeyFailure(host, shown, await knownKeys(host, [path]));
  if (failure === null) return;
  if (failure.code !== 'SSH_HOST_KEY_UNKNOWN') throw failure;
  // An editor may have left the last line open.
  const start = /[^\n]$/.test(await readRegular(path).catch(() => '')) ? '\n' : '';
  await withFileFailures(path, 'write', async () => {
    const file = await openRegular(path, 'append', PRIVATE_FILE);
    await file
      .appendFile(`${start}${host} ${typeOf(shown)} ${shown.toString('base64')}\n`)
      .finally(() => file.close());
  });
}
