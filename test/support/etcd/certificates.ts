import type { KeyPairKeyObjectResult } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Authority, FOR_CLIENTS, FOR_SERVERS } from '../../../src-main/local/security/authority';

/** A certificate and its key, as PEM files. */
export interface CertificateFiles {
  readonly certificate: string;
  readonly key: string;
}

export interface CertificatePlan {
  /** The common name, which etcd takes as the user when users have certificates. */
  readonly name: string;
  /** The names and IP addresses it is for; none for a client's certificate. */
  readonly hosts?: readonly string[];
  readonly from?: Date;
  readonly until?: Date;
  /** The key pair; a new P-256 one by default. */
  readonly keys?: KeyPairKeyObjectResult;
  /** More extended key usages, each an OID. */
  readonly usages?: readonly string[];
  /** Leaves out the usage for servers. */
  readonly isClientOnly?: boolean;
}

const DAY_MS = 86_400_000;
const validNow = () => ({ from: new Date(Date.now() - DAY_MS), until: new Date(Date.now() + 30 * DAY_MS) });

/** A certificate authority for tests, in a folder of files. Does not need openssl. */
export class TestCa {
  /** The CA's own certificate. */
  readonly file: string;

  private constructor(
    private readonly folder: string,
    private readonly authority: Authority,
  ) {
    mkdirSync(folder, { recursive: true });
    this.file = this.#write('ca.pem', authority.own.certificate);
  }

  static async create(folder: string, name = 'test CA', until = validNow().until): Promise<TestCa> {
    return new TestCa(folder, await Authority.create({ name, ...validNow(), until }));
  }

  /** Issues a certificate for servers and clients, and writes it and its key as `<file>.pem` and `<file>.key`. */
  async issue(file: string, plan: CertificatePlan): Promise<CertificateFiles> {
    const { hosts = [], keys, isClientOnly } = plan;
    // Both usages, because etcd's gateway is its own client.
    const usages = [...(isClientOnly ? [] : [FOR_SERVERS]), FOR_CLIENTS, ...(plan.usages ?? [])];
    const made = await this.authority.issue({ ...validNow(), ...plan, hosts, usages }, keys?.privateKey);
    return {
      certificate: this.#write(`${file}.pem`, made.certificate),
      key: this.#write(`${file}.key`, made.key),
    };
  }

  #write(name: string, content: string): string {
    const path = join(this.folder, name);
    writeFileSync(path, content, { mode: 0o600 });
    return path;
  }
}
