import type { TlsOptions } from '@shared/contract/connections';
import { ROOT } from '@shared/contract/access';
import type { ClusterSecurity } from '@shared/contract/local-security';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { errorText, Failure, isFailure } from '../../base/failure';
import { type Live, LiveValue, pause } from '../../base/live';
import type { Log } from '../../base/log';
import { newPassword } from '../../base/secrets/new-password';
import { isAuthOff } from '../../etcd/auth/sign-ins';
import type { Authenticate } from '../../etcd/auth/token';
import type { EtcdChannel } from '../../etcd/client/channel';
import { type Credentials, openCredentials } from '../../etcd/client/credentials';
import { Auth } from '../../etcd/gen/auth_pb';
import { plainSecurity } from '../../etcd/tls/security';
import { hasVote } from '../node/member-of';
import type { LocalNode } from '../node/node';
import type { NodeProtection } from '../node/node-protection';
import { runs } from '../node/until-serving';
import type { ClusterRecord } from '../record/record';
import { Certificates } from './certificates';
import { NodeTokens } from './node-tokens';
import { OwnTls } from './own-tls';
import { requirePassword } from './require-password';
import { changeUsers, readUsers, type User } from './user-file';

/** The pause before authentication is turned on again after a failure. Milliseconds. */
const AGAIN_MS = 250;

/** What it needs of its cluster. */
interface Protected {
  readonly nodes: readonly LocalNode[];
  readonly record: Pick<ClusterRecord, 'id' | 'awaitsAuth'>;
  readonly disposed: boolean;
  /** Saves a change of the record. */
  change(change: Pick<ClusterRecord, 'awaitsAuth'>): Promise<void>;
}

interface Around {
  readonly folder: string;
  readonly did: (command: EtcdctlCommand) => void;
  readonly log: Log;
}

/** What protects a cluster's client ports, and how the engine gets in: the certificates, and the user that it signs in as. */
export class Protection implements NodeProtection {
  readonly security: ClusterSecurity;
  /** For all channels of the engine to the nodes. They follow a change of the user. */
  readonly credentials: Credentials;
  readonly #cluster: Protected;
  readonly #around: Around;
  readonly #certificates: Certificates;
  readonly #tokens: NodeTokens;
  readonly #user: LiveValue<User | null>;
  #preparing: Promise<void> | null = null;
  #isTurningOn = false;

  /** `cluster` is not used before the first call. */
  constructor(record: Pick<ClusterRecord, 'security'>, cluster: Protected, around: Around) {
    this.#around = around;
    this.#cluster = cluster;
    this.security = record.security;
    this.#certificates = new Certificates(around.folder, this.security);
    this.#user = new LiveValue(readUsers(around.folder).user);
    this.#tokens = new NodeTokens(this.#user.value, {
      atVoter: this.#authenticate,
      refused: () => this.#use(null),
    });
    const security = this.tls ? new OwnTls(this.tls) : plainSecurity;
    this.credentials = { ...openCredentials({ user: null, tls: null, security }), tokens: this.#tokens };
  }

  /** Null when there is none, or the members have refused its password. */
  get user(): Live<User | null> {
    return this.#user;
  }

  /** What a client needs; null without TLS. */
  get tls(): TlsOptions | null {
    return this.#certificates.forClients;
  }

  get flags(): readonly string[] {
    return this.#certificates.flags;
  }

  /** Call this before a node starts. Makes the certificates and the password that are missing. Throws as `changeUsers`. */
  async prepare(clientUrl: string): Promise<void> {
    const { nodes, record } = this.#cluster;
    this.#tokens.forget(clientUrl);
    // A password that was refused may be right for the data that a restore has put in place, or put back.
    if (!this.#user.value && !nodes.some(({ lives }) => lives))
      this.#use(readUsers(this.#around.folder).user);
    if (record.awaitsAuth && !this.#user.value) this.#rootPassword();
    await (this.#preparing ??= this.#certificates
      .makeMissing(record.id)
      .finally(() => (this.#preparing = null)));
  }

  /** As `setUser`, once a member has taken the password or has authentication off. Throws AUTH_FAILED, and as calls do. */
  async signIn(user: User): Promise<void> {
    await this.#authenticate(user).catch((error: unknown) => {
      if (!isFailure(error) || !isAuthOff(error)) throw error;
    });
    this.setUser(user);
  }

  /** Goes back to how Quorate began as root: with the certificate, or the password that it made. Throws as `signIn`. */
  async signInAsRoot(): Promise<void> {
    if (this.security === 'mutual-tls') this.setUser(null);
    else await this.signIn({ name: ROOT, password: readUsers(this.#around.folder).madeForRoot ?? '' });
  }

  /** Saves the user, and makes all calls as that one. Asks no member. Throws as `changeUsers`. */
  setUser(user: User | null): void {
    const own = user && { name: user.name, password: user.password };
    changeUsers(this.#around.folder, { user: own });
    this.#use(own);
  }

  /** Call this while members serve. Turns authentication on if the record waits for that. */
  look(): void {
    if (this.#isTurningOn || !this.#cluster.record.awaitsAuth) return;
    this.#isTurningOn = true;
    void this.#turnAuthOn().finally(() => (this.#isTurningOn = false));
  }

  async #turnAuthOn(): Promise<void> {
    const [cluster, { did, log }] = [this.#cluster, this.#around];
    let lastReason = '';
    while (cluster.record.awaitsAuth && !cluster.disposed && cluster.nodes.some(({ serves }) => serves)) {
      try {
        await this.#atVoter((channel) => requirePassword(channel, () => this.#rootPassword(), did));
        await cluster.change({ awaitsAuth: undefined });
      } catch (error) {
        const reason = errorText(error);
        if (reason !== lastReason)
          log.warn('authentication was not turned on yet', { cluster: cluster.record.id, reason });
        lastReason = reason;
        await pause(AGAIN_MS);
      }
    }
  }

  /** Makes root the user, with the password that it has or that was made for it. */
  #rootPassword(): string {
    const [now, { folder }] = [this.#user.value, this.#around];
    if (now?.name === ROOT) return now.password;
    const password = readUsers(folder).madeForRoot ?? newPassword();
    changeUsers(folder, { madeForRoot: password });
    this.setUser({ name: ROOT, password });
    return password;
  }

  #use(user: User | null): void {
    if (user === this.#user.value) return;
    this.#tokens.use(user);
    this.#user.value = user;
  }

  readonly #authenticate: Authenticate = (request) =>
    this.#atVoter((channel) =>
      channel.unary(Auth.method.authenticate, request, { anonymous: true, needsLeader: true }),
    );

  /** Throws NODE_NOT_RUNNING when no voter runs. */
  async #atVoter<T>(work: (channel: EtcdChannel) => Promise<T>): Promise<T> {
    const { nodes } = this.#cluster;
    const voters = nodes.filter((node) => hasVote(node) && runs(node));
    const voter = voters.find(({ serves }) => serves) ?? voters[0];
    if (!voter) throw new Failure('NODE_NOT_RUNNING', { node: nodes.find(hasVote)?.name ?? '' });
    const channel = voter.openChannel();
    try {
      return await work(channel);
    } finally {
      channel.dispose();
    }
  }
}
