import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { SecureContextOptions } from 'node:tls';
import * as tls from 'node:tls';
import type { FailureData } from '@shared/contract/base/failures';
import type { PemReason } from '@shared/contract/base/reasons';
import type { Certificates } from '@shared/contract/connections';
import { errorText, Failure, systemErrorCode } from '../../base/failure';
import { readRegularSync } from '../../base/files/regular-file';
import { readPemFile } from './pem';

/** Paths of files that `pemOf` reads; null for an unused one. */
export interface CertificateFiles {
  /** The CAs to trust; null for the system's. */
  readonly ca: string | null;
  /** Our own certificate, and its private key. */
  readonly certificate: string | null;
  readonly key: string | null;
}

/** The marks of PKCS #8, and of OpenSSL's older format. */
const ENCRYPTED = /BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: *4,ENCRYPTED/;

type Part = FailureData<'CERTIFICATE_UNREADABLE'>['part'];

/**
 * Reads and checks the files. They are small, so this blocks the event loop. Fails with CERTIFICATE_UNREADABLE or
 * CERTIFICATE_KEY_MISMATCH before anything is dialled: TLS accepts what this returns. `passphrase` decrypts the key.
 */
export function readCertificates(files: CertificateFiles, passphrase?: string): Certificates {
  const ca = files.ca === null ? {} : { ca: readPem('ca', files.ca, checkAll, (pem) => ({ ca: pem })) };
  const { certificate, key } = files;
  if (certificate === null && key === null) return ca;
  if (certificate === null || key === null) {
    const part = certificate === null ? 'certificate' : 'key';
    throw new Failure('CERTIFICATE_UNREADABLE', { part, path: '', reason: { kind: 'not-chosen' } });
  }
  const cert = readPem('certificate', certificate, checkAll, (pem) => ({ cert: pem }));
  const secret = readPem('key', key, createPrivateKey, (pem) => ({ key: pem }), passphrase);
  if (!certificateIn(cert).checkPrivateKey(createPrivateKey(secret)))
    throw new Failure('CERTIFICATE_KEY_MISMATCH', { certificate, key });
  return { ...ca, cert, key: secret };
}

/** Whether a file holds a key that needs a passphrase. False when it cannot be read. */
export function isEncryptedKey(path: string): boolean {
  try {
    return ENCRYPTED.test(readPemFile(path));
  } catch {
    return false;
  }
}

/**
 * The common name of the first certificate in a PEM text, which etcd takes as the user when there is no password;
 * null without a certificate.
 */
export function commonName(pem: string): string | null {
  // When there are several, Go uses the last one.
  const name = commonNames(certificateIn(pem)).at(-1) ?? '';
  return name === '' ? null : name;
}

/** Reads a file. Fails unless `check` accepts its text and TLS accepts what `use` makes of it. */
function readPem(
  part: Part,
  path: string,
  check: (pem: string) => unknown,
  use: (pem: string) => SecureContextOptions,
  passphrase?: string,
): string {
  const refuse = (reason: PemReason, cause?: unknown) =>
    new Failure('CERTIFICATE_UNREADABLE', { part, path, reason }, { cause });
  let pem: string;
  try {
    pem = readPemFile(path);
  } catch (error) {
    throw refuse(fileProblem(error), error);
  }
  if (part === 'key' && ENCRYPTED.test(pem)) {
    if (passphrase === undefined) throw refuse({ kind: 'encrypted' });
    try {
      pem = createPrivateKey({ key: pem, passphrase }).export({ format: 'pem', type: 'pkcs8' }).toString();
    } catch (error) {
      throw refuse({ kind: 'wrong-passphrase' }, error);
    }
  }
  try {
    check(pem);
  } catch (error) {
    throw refuse(pemProblem(part, pem), error);
  }
  try {
    tls.createSecureContext(use(pem));
  } catch (error) {
    throw refuse({ kind: 'tls', detail: tlsProblem(error) }, error);
  }
  return pem;
}

const fileProblems: Readonly<Record<string, PemReason>> = {
  ENOENT: { kind: 'missing' },
  EACCES: { kind: 'not-permitted' },
  EISDIR: { kind: 'folder' },
};

function fileProblem(error: unknown): PemReason {
  return fileProblems[systemErrorCode(error) ?? ''] ?? { kind: 'said', detail: errorText(error) };
}

function pemProblem(part: Part, pem: string): PemReason {
  if (part === 'key') return { kind: 'no-key' };
  return { kind: certificatesIn(pem).length > 1 ? 'partly' : 'no-certificate' };
}

/**
 * Just the reason from an error text of OpenSSL or BoringSSL, such as `error:0A00018F:SSL routines::ee key too
 * small`.
 */
function tlsProblem(error: unknown): string {
  return (errorText(error).split(':').at(-1) ?? '').trim().toLowerCase().replaceAll('_', ' ');
}

/** Fails unless there is at least one certificate and each can be read; TLS itself skips some that it cannot read. */
function checkAll(pem: string): void {
  for (const one of [pem, ...certificatesIn(pem)]) certificateIn(one);
}

/** The text of each certificate, from its beginning to the beginning of the next block. */
export function certificatesIn(pem: string): readonly string[] {
  return pem.match(/-----BEGIN (X509 |TRUSTED )?CERTIFICATE-----.*?(?=-----BEGIN |$)/gs) ?? [];
}

/** The first certificate in a PEM text; fails when there is none. */
function certificateIn(pem: string): X509Certificate {
  return new X509Certificate(pem);
}

/** Where Linux distributions and BSDs keep their trusted CAs. */
const bundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

let cached: string[] | null = null;

/** The CAs of the runtime and of the system, as far as the runtime can list them, and those of NODE_EXTRA_CA_CERTS; read once. */
export function systemCas(): string[] {
  const extra = process.env['NODE_EXTRA_CA_CERTS'];
  cached ??= [
    ...tls.rootCertificates,
    ...ofTheSystem(),
    ...firstReadable(extra === undefined ? [] : [extra]),
  ];
  return cached;
}

function ofTheSystem(): readonly string[] {
  // Since Node 22.15 the runtime lists them on every system.
  if ('getCACertificates' in tls) return (tls.getCACertificates as (kind: 'system') => string[])('system');
  const named = process.env['SSL_CERT_FILE'];
  return firstReadable(named === undefined ? bundles : [named]);
}

function firstReadable(paths: readonly string[]): readonly string[] {
  for (const path of paths) {
    try {
      return [readRegularSync(path)];
    } catch {
      // Not on this distribution.
    }
  }
  return [];
}

/** The common names of a certificate's subject; usually one. */
function commonNames(certificate: X509Certificate): string[] {
  // Node has no text for an empty subject.
  const subject = certificate.subject as string | undefined;
  // One line for each part, or " + " between them. A backslash escapes a character, or a control's code (RFC 2253).
  return (subject ?? '')
    .split(/\n| \+ /)
    .filter((part) => part.startsWith('CN='))
    .map((part) =>
      part
        .slice('CN='.length)
        .replaceAll(/\\(?:([\dA-F]{2})|(.))/gs, (_, code?: string, character?: string) =>
          code === undefined ? (character ?? '') : String.fromCharCode(parseInt(code, 16)),
        ),
    );
}
