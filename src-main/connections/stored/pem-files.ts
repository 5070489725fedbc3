import { createHash, X509Certificate } from 'node:crypto';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { PemPart } from '@shared/contract/connections';
import type { SshHost } from '@shared/contract/routes';
import { writeAtomically } from '../../base/files/atomic-file';
import { fileFailure } from '../../base/files/file-failure';
import { assertFolderIsOurs } from '../../base/files/own-folder';
import { readRegularSync } from '../../base/files/regular-file';
import { readPemFile } from '../../etcd/tls/pem';
import type { ConnectionRecord } from './records';

/**
 * The PEM files that a window uploaded. A page does not learn where a dropped file is, so a copy is kept, readable by
 * the user only.
 */
export class PemFiles {
  readonly #folder: string;

  constructor(dataFolder: string) {
    this.#folder = join(dataFolder, 'certificates');
  }

  /**
   * Keeps `text` and returns the path; the same text under the same name has the same path. Blocks the event loop. Throws
   * as `fileFailure`.
   */
  keep(name: string, text: string): string {
    const path = join(this.#folder, `${digestOf(text)}-${plainName(name)}`);
    try {
      assertFolderIsOurs(path);
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
      writeAtomically(path, text);
    } catch (error) {
      throw fileFailure(error, path, 'write');
    }
    return path;
  }

  /** The settings with the present paths of the copies, which change when the data folder moves. */
  located<T extends Pick<ConnectionRecord, 'tls' | 'route'>>(record: T): T {
    const now = (path: string | null) => {
      if (path === null || basename(dirname(path)) !== basename(this.#folder)) return path;
      const here = join(this.#folder, basename(path));
      return isCopy(here) ? here : path;
    };
    const host = (each: SshHost) => ({ ...each, keyFile: now(each.keyFile) });
    const { tls, route } = record;
    return {
      ...record,
      tls: { ...tls, ca: now(tls.ca), certificate: now(tls.certificate), key: now(tls.key) },
      route:
        route.kind === 'ssh' ? { ...route, server: host(route.server), jumps: route.jumps.map(host) } : route,
    };
  }

  /** The settings with a copy in place of each file that is not plain PEM, which is all that etcdctl reads. */
  inPem(tls: ConnectionRecord['tls']): ConnectionRecord['tls'] {
    const plain = (path: string | null) => {
      if (path === null) return null;
      try {
        const pem = readPemFile(path);
        return pem === '' || pem === readRegularSync(path) ? path : this.keep(basename(path), pem);
      } catch {
        // etcdctl says what is wrong with the file.
        return path;
      }
    };
    return { ...tls, ca: plain(tls.ca), certificate: plain(tls.certificate), key: plain(tls.key) };
  }

  /** Removes the copies that no connection uses, and no other files. What cannot be removed stays. */
  prune(used: ReadonlySet<string>): void {
    assertFolderIsOurs(this.#folder);
    // Connections that were set aside may be repaired.
    if (namesIn(dirname(this.#folder)).some((name) => name.startsWith('connections.broken-'))) return;
    // By name, because the data folder may have had another path.
    const names = new Set([...used].map((path) => basename(path)));
    for (const name of namesIn(this.#folder)) if (!names.has(name)) removeIfCopy(join(this.#folder, name));
  }
}

/** The certificates and keys that a connection names. */
export function filesOf({ tls, route }: ConnectionRecord): string[] {
  const hosts = route.kind === 'ssh' ? [...route.jumps, route.server] : [];
  return [tls.ca, tls.certificate, tls.key, ...hosts.map(({ keyFile }) => keyFile)].filter(
    (path) => path !== null,
  );
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    // Nothing was kept yet.
    return [];
  }
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

/** Whether a file is one of the copies, whose names begin with the digest of their content. */
function isCopy(path: string): boolean {
  const digest = /^([\da-f]{12})-/.exec(basename(path))?.[1];
  try {
    return digest !== undefined && digest === digestOf(readRegularSync(path));
  } catch {
    return false;
  }
}

function removeIfCopy(path: string): void {
  try {
    if (isCopy(path)) rmSync(path, { force: true });
  } catch {
    // The next start tries again.
  }
}

/** The name as part of a path on any system. */
function plainName(name: string): string {
  const plain = basename(name.replaceAll('\\', '/')).replaceAll(/[^\w.-]+/g, '_');
  return plain.slice(-80) || 'file.pem';
}

/**
 * What a PEM text is for, by its content: a certificate that may sign others, or that signed itself, is a CA's; a
 * certificate with its key is ours. Empty when it holds neither certificate nor key.
 */
export function partsOf(text: string): PemPart[] {
  const hasKey = /-----BEGIN ([A-Z0-9]+ )*PRIVATE KEY-----/.test(text);
  const certificate = certificateIn(text);
  if (!certificate) return hasKey ? ['key'] : [];
  if (hasKey) return ['certificate', 'key'];
  return certificate.ca || certificate.checkIssued(certificate) ? ['ca'] : ['certificate'];
}

/** The first certificate; null when there is none that can be read. */
function certificateIn(text: string): X509Certificate | null {
  try {
    return new X509Certificate(text);
  } catch {
    return null;
  }
}
