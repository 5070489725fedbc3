import type { Permission } from '@shared/contract/access';
import type { KeyRange } from '@shared/contract/keys';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { Failure, isFailure } from '../base/failure';
import * as roles from '../etcd/calls/roles';
import * as users from '../etcd/calls/users';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import type { ExpectedCluster } from '../etcd/expected-cluster';
import { grantPermissionCommand, revokePermissionCommand } from './etcdctl';
import { isMissing } from '../etcd/accounts/read-accounts';

export interface Login {
  readonly name: string;
  readonly password: string;
}

interface EditsOptions {
  readonly client: EtcdClient;
  readonly expected: ExpectedCluster;
  /** Takes the action back while its first write is not sent. After that, the action runs to its end. */
  readonly unsent: AbortSignal | undefined;
  /** Runs a write, and records its command. */
  readonly record: (command: EtcdctlCommand, write: () => Promise<void>) => Promise<void>;
}

type Write = (client: EtcdClient, options: CallOptions) => Promise<void>;

/**
 * The writes of one action on users and roles. etcd has no transaction for them, so this remembers what they made and touched. No
 * command has a password: etcdctl asks for it.
 */
export class Edits {
  readonly touched = { users: new Set<string>(), roles: new Set<string>() };
  readonly #options: EditsOptions;
  #client: EtcdClient;
  #count = 0;
  #made: { readonly name: string; readonly remove: () => Promise<void> }[] = [];

  constructor(options: EditsOptions) {
    this.#options = options;
    this.#client = options.client;
  }

  /** For the reads of the action. */
  get client(): EtcdClient {
    return this.#client;
  }

  /** How many writes succeeded. */
  get count(): number {
    return this.#count;
  }

  /** Makes the calls of `run` as another user, and leaves the connection as it is. */
  async as<T>({ name, password }: Login, run: () => Promise<T>): Promise<T> {
    const [before, other] = [this.#client, this.#options.client.asUser(name, password)];
    this.#client = other;
    try {
      return await run();
    } finally {
      this.#client = before;
      other.dispose();
    }
  }

  /** If `run` fails, removes the users and roles that it has added. */
  async allOrNothing<T>(run: () => Promise<T>): Promise<T> {
    try {
      return await run();
    } catch (error) {
      await this.removeMade();
      throw error;
    }
  }

  /** Removes the users and roles that were added. ACCESS_LEFT_OVER. */
  async removeMade(): Promise<void> {
    const left = new Set<string>();
    for (const { name, remove } of this.#made.splice(0).reverse())
      await remove().catch((error: unknown) => isMissing(error) || left.add(name));
    if (left.size > 0) throw new Failure('ACCESS_LEFT_OVER', { names: [...left] });
  }

  /** Without a password, the user signs in with a client certificate. USER_EXISTS. */
  async addUser(name: string, password: string | null): Promise<void> {
    if ((await users.listUsers(this.#client)).includes(name)) throw new Failure('USER_EXISTS', { name });
    this.touched.users.add(name);
    const command = {
      words: ['user', 'add'],
      flags: password === null ? ['--no-password'] : [],
      args: [name],
    };
    const adding = this.#write(command, (client, options) =>
      password === null
        ? users.addCertificateUser(client, name, options)
        : users.addUser(client, { name, password }, options),
    );
    await this.#making(adding, name, () => this.deleteUser(name));
  }

  deleteUser(name: string): Promise<void> {
    this.touched.users.add(name);
    const command = { words: ['user', 'delete'], args: [name] };
    return this.#write(command, (client, options) => users.deleteUser(client, name, options));
  }

  changePassword(login: Login): Promise<void> {
    const command = { words: ['user', 'passwd'], args: [login.name] };
    return this.#write(command, (client, options) => users.changePassword(client, login, options));
  }

  /** Sends nothing when the user has the role, so that each write counts in etcd's revision. */
  async grantRole(user: string, role: string): Promise<void> {
    this.touched.users.add(user);
    if ((await users.userRoles(this.#client, user)).includes(role)) return;
    const command = { words: ['user', 'grant-role'], args: [user, role] };
    await this.#write(command, (client, options) => users.grantRole(client, { user, role }, options));
  }

  revokeRole(user: string, role: string): Promise<void> {
    this.touched.users.add(user);
    const command = { words: ['user', 'revoke-role'], args: [user, role] };
    return this.#write(command, (client, options) => users.revokeRole(client, { user, role }, options));
  }

  /** ROLE_EXISTS. */
  async addRole(name: string): Promise<void> {
    if ((await roles.listRoles(this.#client)).includes(name)) throw new Failure('ROLE_EXISTS', { name });
    this.touched.roles.add(name);
    const command = { words: ['role', 'add'], args: [name] };
    const adding = this.#write(command, (client, options) => roles.addRole(client, name, options));
    await this.#making(adding, name, () => this.deleteRole(name));
  }

  deleteRole(name: string): Promise<void> {
    this.touched.roles.add(name);
    const command = { words: ['role', 'delete'], args: [name] };
    return this.#write(command, (client, options) => roles.deleteRole(client, name, options));
  }

  grantPermission(role: string, permission: Permission): Promise<void> {
    this.touched.roles.add(role);
    return this.#write(grantPermissionCommand(role, permission), (client, options) =>
      roles.grantPermission(client, role, permission, options),
    );
  }

  revokePermission(role: string, range: KeyRange): Promise<void> {
    this.touched.roles.add(role);
    return this.#write(revokePermissionCommand(role, range), (client, options) =>
      roles.revokePermission(client, role, range, options),
    );
  }

  enableAuth(): Promise<void> {
    return this.#write({ words: ['auth', 'enable'] }, users.enableAuth);
  }

  disableAuth(): Promise<void> {
    return this.#write({ words: ['auth', 'disable'] }, users.disableAuth);
  }

  /** The name was free a moment ago, so what has it after a write without an answer is ours. */
  async #making(adding: Promise<void>, name: string, remove: () => Promise<void>): Promise<void> {
    try {
      await adding;
      this.#made.push({ name, remove });
    } catch (error) {
      if (isUnanswered(error)) this.#made.push({ name, remove });
      throw error;
    }
  }

  async #write(command: EtcdctlCommand, write: Write): Promise<void> {
    const { expected, unsent, record } = this.#options;
    const isFirst = this.#count === 0 && this.#made.length === 0;
    await record(command, () => write(this.#client, { ...expected, ...(isFirst && { unsent }) }));
    this.#count++;
  }
}

/** Whether a write that failed may have been applied all the same. */
export function isUnanswered(error: unknown): boolean {
  return isFailure(error) && error.code === 'OUTCOME_UNKNOWN';
}
