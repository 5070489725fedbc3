import { statSync } from 'node:fs';
import type { SecureContext } from 'node:tls';
import { createSecureContext } from 'node:tls';
import type { FailureValue } from '@shared/contract/base/failures';
import type { Certificates } from '@shared/contract/connections';
import { Failure, isFailure } from '../../base/failure';
import type { Way } from '../way';
import { type CertificateFiles, commonName, readCertificates, systemCas } from './certificates';
import { diagnose, type TlsAttempt } from './diagnosis';
import { ALGORITHMS } from './algorithms';

/** How endpoints prove their identity, and how we prove ours. Shared by all channels of a connection. */
export interface Security {
  /** Present when the certificates must be fetched or decrypted first: await it before `attempt`. */
  readonly load?: () => Promise<unknown>;
  /** The TLS settings for a dial to an `https` endpoint. Files that were renewed since the last dial are read again. */
  attempt(): TlsAttempt;
  /** The user that our certificate names to `https` endpoints; null without a certificate. */
  readonly certificateUser: string | null;
  /**
   * Refines a failure with the exact reason why there is no connection by `way`, if it can be found out; never
   * fails. For `tryMs` see `diagnose`.
   */
  explain(endpoint: string, failure: Failure, way?: Way, tryMs?: number): Promise<Failure>;
}

export interface TlsSettings extends CertificateFiles {
  /** The name that certificates must have; null for the endpoint's own host. */
  readonly serverName: string | null;
  /** Accepts any certificate: anyone in between can read and change everything. */
  readonly skipVerify: boolean;
}

/** No certificates of our own, and the system's CAs. */
export const systemTls: TlsSettings = {
  ca: null,
  certificate: null,
  key: null,
  serverName: null,
  skipVerify: false,
};

/** When the files have changed but cannot be used, these would blame certificates that are no longer on the disk. */
const ABOUT_OUR_FILES = ['CLIENT_CERTIFICATE_REFUSED', 'CERTIFICATE_UNTRUSTED'];

/** The shortest time between the starts of two diagnoses. They never overlap. Milliseconds. */
const DIAGNOSIS_STANDS_MS = 3000;

/**
 * Gets the certificates from `read`, now and whenever a file of the settings has changed. Fails with CERTIFICATE_UNREADABLE or
 * CERTIFICATE_KEY_MISMATCH.
 */
export function openSecurity(
  settings: TlsSettings = systemTls,
  read: () => Certificates = () => readCertificates(settings),
): Security {
  return new ContextSecurity(settings, read);
}

class ContextSecurity implements Security {
  readonly #settings: TlsSettings;
  readonly #read: () => Certificates;
  /** The `stampOf` the files when they were last read. */
  #stamp: string;
  #certificates: Certificates;
  /** Parsed once, because each failed call asks for it. */
  #user: string | null;
  /** Why the files that have changed since cannot be used. */
  #renewalFailure: Failure | null = null;
  #made: SecureContext | null = null;
  /** By endpoint. */
  readonly #diagnoses = new Map<string, Diagnosis>();

  constructor(settings: TlsSettings, read: () => Certificates) {
    this.#read = read;
    this.#settings = settings;
    this.#stamp = stampOf(settings);
    this.#certificates = read();
    this.#user = userOf(this.#certificates);
  }

  get certificateUser(): string | null {
    return this.#user;
  }

  attempt(): TlsAttempt {
    this.#renew();
    const { serverName, skipVerify } = this.#settings;
    const hasCertificate = this.#certificates.cert !== undefined;
    return { context: this.#context, serverName, skipVerify, hasCertificate };
  }

  #renew(): void {
    const stamp = stampOf(this.#settings);
    if (stamp === this.#stamp) return;
    this.#stamp = stamp;
    try {
      this.#certificates = this.#read();
      this.#user = userOf(this.#certificates);
      this.#made = null;
      this.#renewalFailure = null;
    } catch (error) {
      // A renewal writes one file after the other. The old certificates stay until all files fit.
      this.#renewalFailure = isFailure(error) ? error : null;
    }
  }

  /** Created at first use: reading the system's CAs takes a while, and plain endpoints need none. */
  get #context(): SecureContext {
    this.#made ??= createSecureContext({
      ...ALGORITHMS,
      ...this.#certificates,
      ca: this.#certificates.ca ?? systemCas(),
    });
    return this.#made;
  }

  async explain(endpoint: string, failure: Failure, way?: Way, tryMs?: number): Promise<Failure> {
    if (!isUnclear(failure)) return failure;
    try {
      const found = await this.#diagnose(endpoint, way, tryMs);
      if (!found) return failure;
      const { code, data } = (ABOUT_OUR_FILES.includes(found.code) && this.#renewalFailure?.value) || found;
      return new Failure(code, data, { cause: failure });
    } catch {
      // When nothing is found out, the original failure stands.
      return failure;
    }
  }

  /** Calls fail many times a second, and each diagnosis dials once or twice: one stands for a while. */
  #diagnose(endpoint: string, way?: Way, tryMs?: number): Promise<FailureValue | null> {
    const now = performance.now();
    const last = this.#diagnoses.get(endpoint);
    if (last && now < last.until) return last.found;
    const found = diagnose(endpoint, this.attempt(), way, tryMs);
    this.#diagnoses.set(endpoint, { found, until: Infinity });
    return found.finally(() => this.#diagnoses.set(endpoint, { found, until: now + DIAGNOSIS_STANDS_MS }));
  }
}

function userOf({ cert }: Certificates): string | null {
  return cert === undefined ? null : commonName(cert);
}

/** A text that changes when one of the files is written or replaced. */
function stampOf({ ca, certificate, key }: CertificateFiles): string {
  return [ca, certificate, key].map((path) => path && fileStamp(path)).join();
}

function fileStamp(path: string): string {
  try {
    const { ino, size, ctimeMs } = statSync(path);
    return `${ino} ${size} ${ctimeMs}`;
  } catch {
    return '';
  }
}

/** What was found out about an endpoint, and until when that stands, by `performance.now()`. */
interface Diagnosis {
  readonly found: Promise<FailureValue | null>;
  readonly until: number;
}

/** System errors are clear enough already; a timeout is not worth another wait. */
function isUnclear({ value }: Failure): boolean {
  return value.code === 'ENDPOINT_UNREACHABLE' && ['lost', 'ended', 'said'].includes(value.data.reason.kind);
}

/** For channels to plain endpoints, such as those of local clusters. */
export const plainSecurity: Security = {
  attempt: () => ({
    context: createSecureContext(),
    serverName: null,
    skipVerify: false,
    hasCertificate: false,
  }),
  certificateUser: null,
  explain: (_, failure) => Promise.resolve(failure),
};
