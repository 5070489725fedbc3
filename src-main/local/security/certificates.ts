import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsOptions } from '@shared/contract/connections';
import { ROOT } from '@shared/contract/access';
import { type ClusterSecurity, hasTls } from '@shared/contract/local-security';
import { NODE_HOSTS, tlsFlags } from '@shared/local/node-flags';
import { writeAtomically } from '../../base/files/atomic-file';
import { fileFailure } from '../../base/files/file-failure';
import { PRIVATE_FOLDER } from '../../base/files/modes';
import { refuseGoneCluster } from '../data/folders';
import type { KeyedCertificate } from './authority';

const DAY_MS = 86_400_000;
const LASTS_DAYS = 3650;

type Holder = 'ca' | 'server' | 'client';

/** The certificates of a cluster's client ports, in `tls/` in its folder. A cluster without TLS has none. */
export class Certificates {
  readonly #folder: string;

  constructor(
    private readonly clusterFolder: string,
    private readonly security: ClusterSecurity,
  ) {
    this.#folder = join(clusterFolder, 'tls');
  }

  /** What a client needs; null without TLS. */
  get forClients(): TlsOptions | null {
    if (!hasTls(this.security)) return null;
    const own = this.#isMutual ? this.#filesOf('client') : { certificate: null, key: null };
    return { ca: this.#filesOf('ca').certificate, ...own, serverName: null, skipVerify: false };
  }

  /** The flags of a node. */
  get flags(): string[] {
    return tlsFlags(this.security, (file) => join(this.#folder, file));
  }

  /** Makes all of them anew if one that nodes or clients need is missing. Throws CLUSTER_FOLDER_GONE, and as `fileFailure`. */
  async makeMissing(cluster: string): Promise<void> {
    const { ca, certificate, key } = this.forClients ?? {};
    const needed = [ca, certificate, key, ...Object.values(this.#filesOf('server'))];
    if (!ca || needed.every((path) => !path || existsSync(path))) return;
    const { Authority, FOR_CLIENTS, FOR_SERVERS } = await import('./authority');
    // A container's clock may be behind.
    const time = { from: new Date(Date.now() - DAY_MS), until: new Date(Date.now() + LASTS_DAYS * DAY_MS) };
    const authority = await Authority.create({ name: `Quorate cluster ${cluster}`, ...time });
    // etcd's JSON gateway is a client of its own node.
    const usages = [FOR_SERVERS, FOR_CLIENTS];
    const server = await authority.issue({ name: 'etcd', hosts: NODE_HOSTS, usages, ...time });
    const client = await authority.issue({ name: ROOT, hosts: [], usages: [FOR_CLIENTS], ...time });
    refuseGoneCluster(this.clusterFolder);
    try {
      mkdirSync(this.#folder, { recursive: true, mode: PRIVATE_FOLDER });
      // The CA's certificate goes first and comes last, so that a set that was left half written counts as missing.
      rmSync(ca, { force: true });
      this.#write('server', server);
      if (this.#isMutual) this.#write('client', client);
      this.#write('ca', authority.own);
    } catch (error) {
      throw fileFailure(error, this.#folder, 'write');
    }
  }

  get #isMutual(): boolean {
    return this.security === 'mutual-tls';
  }

  #filesOf(holder: Holder): Record<keyof KeyedCertificate, string> {
    return { certificate: join(this.#folder, `${holder}.crt`), key: join(this.#folder, `${holder}.key`) };
  }

  #write(holder: Holder, { certificate, key }: KeyedCertificate): void {
    const files = this.#filesOf(holder);
    writeAtomically(files.key, key);
    writeAtomically(files.certificate, certificate);
  }
}
