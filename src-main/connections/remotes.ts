import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { newRecipients, secretNamesOf } from '@shared/contract/connection-secrets';
import { specOf } from '@shared/contract/connection-spec';
import type {
  ConnectionAccess,
  ConnectionDraft,
  ConnectionSpec,
  ConnectionsState,
  KeptPem,
  OpenSnapshot,
} from '@shared/contract/connections';
import { Failure } from '../base/failure';
import type { OpenSecrets } from '../base/host/capabilities';
import { StoredFile } from '../base/files/stored-file';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { EtcdClient } from '../etcd/client/client';
import { pemOf } from '../etcd/tls/pem';
import type { RouteServices } from '../routes/carrier/route';
import { checkCertificates, only, readDraft } from './draft';
import type { Trial } from './endpoint-test';
import { Link } from './link';
import type { ObservedMembers } from './observed-members';
import { filesOf, partsOf, PemFiles } from './stored/pem-files';
import {
  type ConnectionRecord,
  connectionsFormat,
  passwordName,
  type StoredConnections,
  unsavedRecord,
} from './stored/records';
import { Remote, type RemoteOptions } from './remote';
import type { Etcdctl } from './etcdctl-choice';
import { clusterVersion, type ConnectionShell, following, remoteShell } from './remote-shell';
import { SecretStore } from './stored/secret-store';

export interface RemoteConnectionsOptions extends RouteServices {
  /** null when the host has no store; secrets are then forgotten when the engine ends. */
  readonly secrets: OpenSecrets | null;
  /** The interval between two questions to a member, in milliseconds. */
  readonly intervalMs: () => number;
  /** Finds the etcdctl for shells of a cluster with that version (null: unknown); null when none is installed. */
  readonly etcdctl: (version: string | null) => Promise<Etcdctl | null>;
}

/**
 * The connections to remote clusters, kept in `connections.json`. If a newer app wrote that file, there are no
 * connections, and none can be saved. Unsaved connections live beside them: see `open`.
 */
export class RemoteConnections implements Disposable {
  readonly #file: StoredFile<StoredConnections>;
  readonly #secrets: SecretStore;
  readonly #routeServices: RouteServices;
  readonly #pemFiles: PemFiles;
  readonly #remoteOptions: RemoteOptions;
  readonly #etcdctl: RemoteConnectionsOptions['etcdctl'];
  readonly #remotes = new Map<string, Remote>();
  readonly #unsaved = new Map<string, Remote>();
  /** The saved connection that an unsaved one was opened like. */
  readonly #origins = new Map<string, string>();
  readonly #snapshots = new Map<string, OpenSnapshot>();
  readonly #state: LiveValue<ConnectionsState>;
  #isUnlocked: (id: string) => boolean = () => false;
  #saving: Promise<unknown> = Promise.resolve();

  constructor({ secrets, intervalMs, etcdctl, ...services }: RemoteConnectionsOptions) {
    const { dataFolder, log } = services;
    this.#routeServices = services;
    this.#etcdctl = etcdctl;
    const path = join(dataFolder, 'connections.json');
    this.#file = new StoredFile({ path, format: connectionsFormat, what: 'connections', log });
    this.#secrets = new SecretStore(secrets, log);
    this.#pemFiles = new PemFiles(dataFolder);
    this.#remoteOptions = {
      password: (record) => this.#password(record),
      link: (record) => new Link(record, () => this.#linkSecrets(record), services),
      isReadOnly: (record) => this.#accessNow(record) === 'read-only',
      intervalMs,
      log,
    };
    for (const record of this.#file.content?.connections ?? []) {
      // A file that was edited by hand may have an ID twice: neither connection may be lost at the next save.
      const id = this.#remotes.has(record.id) ? randomUUID() : record.id;
      this.#remotes.set(id, this.#remote({ ...this.#pemFiles.located(record), id }));
    }
    // Connections that could not be read still use their files.
    if (!this.#file.problem) this.#pemFiles.prune(new Set(this.#records().flatMap(filesOf)));
    this.#state = new LiveValue(this.#now());
    this.#secrets.kept.onChange(() => this.#publish());
  }

  get state(): Live<ConnectionsState> {
    return this.#state;
  }

  has(id: string): boolean {
    return this.#find(id) !== undefined;
  }

  /** Also of an unsaved connection; undefined when it does not exist. */
  recordOf(id: string): ConnectionRecord | undefined {
    return this.#find(id)?.record;
  }

  /** The access that is set, whether or not the connection is unlocked. NOT_FOUND. */
  accessOf(id: string): ConnectionAccess {
    return this.#get(id).record.access;
  }

  isSnapshot(id: string): boolean {
    return this.#snapshots.has(id);
  }

  /** The saved connection that an unsaved one was opened like; `id` itself for any other. */
  originOf(id: string): string {
    return this.#origins.get(id) ?? id;
  }

  /** While `isUnlocked` says so, a connection's client writes and its spec is 'read-write', whatever its access is. */
  unlockWith(isUnlocked: (id: string) => boolean): void {
    this.#isUnlocked = isUnlocked;
  }

  /**
   * Makes a connection that is neither saved nor listed, and lasts until the result is disposed of. For `like` and the errors see
   * the contract.
   */
  open(spec: ConnectionSpec, like?: string): Disposable & { readonly id: string } {
    const id = randomUUID();
    const model = like === undefined ? null : this.#getSaved(like).record;
    const own = unsavedRecord(id, spec);
    const names = secretNamesOf(own);
    const typed = {
      ...spec.secrets,
      ...(spec.user && { [passwordName(spec.user.name)]: spec.user.password }),
    };
    checkCertificates({ settings: own, typed });
    const record = model
      ? {
          ...own,
          name: model.name,
          access: model.access,
          namespace: spec.namespace ?? model.namespace,
          secrets: only(model.secrets, names),
        }
      : own;
    this.#secrets.set(id, { ...(model && only(this.#secrets.known(model.id), names)), ...typed });
    const remote = this.#remote(record);
    this.#unsaved.set(id, remote);
    if (model) this.#origins.set(id, model.id);
    const dispose = async () => {
      if (!this.#unsaved.delete(id)) return;
      this.#origins.delete(id);
      this.#snapshots.delete(id);
      this.#secrets.forget(id);
      const closed = remote.dispose();
      // Lets the areas release what they hold for it.
      this.#publish();
      await closed;
    };
    return { id, dispose };
  }

  /** As `open`, for the server of a snapshot file. The state lists it among the snapshots. */
  openSnapshot(endpoint: string, file: Omit<OpenSnapshot, 'id'>): Disposable & { readonly id: string } {
    const { namespace } = file;
    const opened = this.open({
      endpoints: [endpoint],
      tls: null,
      user: null,
      access: 'read-only',
      namespace,
    });
    this.#snapshots.set(opened.id, { ...file, id: opened.id });
    this.#publish();
    return opened;
  }

  /**
   * The client, the same object as long as the connection exists. NOT_FOUND, CERTIFICATE_UNREADABLE,
   * CERTIFICATE_KEY_MISMATCH.
   */
  client(id: string): EtcdClient {
    return this.#get(id).client;
  }

  /** Its members, one row for each endpoint, polled only while somebody listens. The same errors. */
  members(id: string): ObservedMembers {
    return this.#get(id).members;
  }

  /** See `Connections.specOfAll`. Its certificates are PEM files, which curl can read, too. NOT_FOUND, PASSWORD_MISSING, and as `Link.forHelpers`. */
  async spec(id: string): Promise<ConnectionSpec> {
    const { record, link } = this.#get(id);
    const settings = { ...record, tls: this.#pemFiles.inPem(record.tls), access: this.#accessNow(record) };
    const password = record.user === null ? '' : await this.#password(record);
    return { ...specOf(settings, password), ...(await link.forHelpers(record.endpoints)) };
  }

  /** Its settings for another program, which reads certificates only as plain PEM. NOT_FOUND. */
  forPrograms(id: string): ConnectionSpec<null> {
    const { record } = this.#get(id);
    return specOf({ ...record, tls: this.#pemFiles.inPem(record.tls) }, null);
  }

  /** What a shell needs for it: see `remoteShell`. NOT_FOUND for the connection or the member. */
  async shell(id: string, member: string | null): Promise<ConnectionShell> {
    const remote = this.#get(id);
    const { record, seen, shellEnds } = remote;
    const password = record.user === null ? null : await this.#password(record).catch(() => null);
    const rows = seen?.rows ?? [];
    const version = clusterVersion(rows);
    const etcdctl = await this.#etcdctl(version);
    const tls = shellEnds ? record.tls : this.#pemFiles.inPem(record.tls);
    const shell = remoteShell(specOf({ ...record, tls }, password), {
      connection: record,
      member,
      etcdctl,
      version,
      rows,
      isRelayed: shellEnds !== null,
    });
    const hasSeveral = shell.env['ETCDCTL_ENDPOINTS']?.includes(',');
    const followed = following(shell, record, hasSeveral ? remote.polled : remote.now);
    return shellEnds ? shellEnds.serve(followed, record.endpoints) : followed;
  }

  /** Creates a connection (`id` null) or changes one; returns its ID. For errors see the contract. */
  save(id: string | null, draft: ConnectionDraft): Promise<string> {
    return this.#inTurn(() => this.#save(id, draft));
  }

  /** Lets a connection sign in as this user from now on, and keeps the rest. Asks no endpoint. NOT_FOUND, FILE_NEWER. */
  async signIn(id: string, { name, password }: { name: string; password: string }): Promise<void> {
    const unsaved = this.#unsaved.get(id);
    if (unsaved) {
      this.#secrets.set(id, { ...this.#secrets.known(id), [passwordName(name)]: password });
      unsaved.change({ ...unsaved.record, user: name }, password);
    } else
      await this.#inTurn(() =>
        this.#save(id, { ...this.#getSaved(id).record, user: name, password, secrets: {} }),
      );
  }

  remove(id: string): void {
    const remote = this.#getSaved(id);
    this.#write(this.#records().filter((record) => record.id !== id));
    this.#remotes.delete(id);
    this.#secrets.forget(id);
    void remote.dispose();
    this.#publish();
  }

  /** Keeps a certificate or key that was handed in: see the contract. */
  keepPem(name: string, content: Uint8Array): KeptPem {
    const text = pemOf(content);
    const parts = partsOf(text);
    return { parts, path: parts.length > 0 ? this.#pemFiles.keep(name, text) : '' };
  }

  /** What a test of a draft needs. Secrets that the draft omits are the saved ones of `id`. NOT_FOUND, SECRET_WITHHELD. */
  trialOf(id: string | null, draft: ConnectionDraft): Trial {
    const saved = id === null ? null : this.#get(id).record;
    if (saved) this.#refuseNewRecipients(saved, draft);
    const { settings, typed, keptNames } = readDraft(draft);
    const kept = keptNames.filter((name) => secretNamesOf(draft).includes(name));
    const secrets = async () => ({ ...(saved && (await this.#secrets.getAll(saved, kept))), ...typed });
    const savedPassword = () => this.#password({ id: '', secrets: {}, ...saved, user: draft.user });
    const link = new Link(settings, secrets, this.#routeServices);
    return { spec: specOf(settings, draft.password ?? savedPassword), link };
  }

  async dispose(): Promise<void> {
    const all = [...this.#remotes.values(), ...this.#unsaved.values()];
    this.#remotes.clear();
    this.#unsaved.clear();
    await Promise.all(all.map((remote) => remote.dispose()));
  }

  /** One save at a time: two at once must not choose the same name. */
  #inTurn(save: () => Promise<string>): Promise<string> {
    const saved = this.#saving.then(save);
    this.#saving = saved.catch(() => undefined);
    return saved;
  }

  async #save(id: string | null, draft: ConnectionDraft): Promise<string> {
    this.#file.refuseNewer();
    const old = id === null ? null : this.#getSaved(id);
    this.#refuseTakenName(draft.name, id);
    if (old) this.#refuseNewRecipients(old.record, draft);
    const { settings, typed, keptNames } = readDraft(draft);
    checkCertificates({ settings, typed });
    const sealed = await this.#secrets.seal(typed);
    // The connection may have been removed while the secrets were being encrypted.
    if (id !== null) this.#get(id);
    // What is known of the keys under one namespace, such as an undo, must never be applied to another.
    const stays = old?.record.namespace === settings.namespace ? old : null;
    const secrets = { ...only(old?.record.secrets ?? {}, keptNames), ...sealed };
    const record = { id: stays?.record.id ?? randomUUID(), ...settings, secrets };
    const records = this.#records();
    this.#write(old ? records.map((each) => (each.id === id ? record : each)) : [...records, record]);
    const known = id === null ? {} : this.#secrets.known(id);
    if (id !== null) this.#secrets.forget(id);
    this.#secrets.set(record.id, { ...only(known, keptNames), ...typed });
    const hasNewSecrets = secretNamesOf(record).some((name) => !keptNames.includes(name));
    if (stays) stays.change(record, draft.user === null ? null : draft.password, hasNewSecrets);
    else this.#put(this.#remote(record), old);
    this.#publish();
    return record.id;
  }

  /** Adds a connection at the end, or in the place of another, which then ends. */
  #put(remote: Remote, replaced: Remote | null): void {
    const others = [...this.#remotes.values()];
    this.#remotes.clear();
    for (const each of replaced
      ? others.map((other) => (other === replaced ? remote : other))
      : [...others, remote])
      this.#remotes.set(each.record.id, each);
    void replaced?.dispose();
  }

  #write(connections: readonly ConnectionRecord[]): void {
    this.#file.write({ connections });
  }

  #remote(record: ConnectionRecord): Remote {
    return new Remote(record, this.#remoteOptions);
  }

  async #password(record: Pick<ConnectionRecord, 'id' | 'secrets' | 'user'>): Promise<string> {
    const user = record.user ?? '';
    const password = await this.#secrets.get(record, passwordName(user));
    if (password === undefined) throw new Failure('PASSWORD_MISSING', { user });
    return password;
  }

  #hasPassword(record: ConnectionRecord): boolean {
    return record.user !== null && this.#secrets.has(record, passwordName(record.user));
  }

  #linkSecrets(record: ConnectionRecord) {
    return this.#secrets.getAll(record, secretNamesOf(record));
  }

  #accessNow({ id, access }: ConnectionRecord): ConnectionAccess {
    return access !== 'read-write' && this.#isUnlocked(id) ? 'read-write' : access;
  }

  #refuseNewRecipients(saved: ConnectionRecord, draft: ConnectionDraft): void {
    const usesSaved = draft.password === null && draft.user === saved.user && this.#hasPassword(saved);
    const hosts = usesSaved && draft.sendSavedPassword !== true ? newRecipients(saved, draft) : [];
    if (hosts.length > 0) throw new Failure('SECRET_WITHHELD', { hosts });
  }

  #find(id: string): Remote | undefined {
    return this.#remotes.get(id) ?? this.#unsaved.get(id);
  }

  #get(id: string): Remote {
    return this.#unsaved.get(id) ?? this.#getSaved(id);
  }

  #getSaved(id: string): Remote {
    const found = this.#remotes.get(id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'connection', name: id });
    return found;
  }

  #records(): readonly ConnectionRecord[] {
    return [...this.#remotes.values()].map(({ record }) => record);
  }

  #refuseTakenName(name: string, but: string | null): void {
    const wanted = name.toLowerCase();
    const taken = this.#records().some((other) => other.id !== but && other.name.toLowerCase() === wanted);
    if (taken) throw new Failure('NAME_TAKEN', { name });
  }

  #now(): ConnectionsState {
    const connections = this.#records().map(({ secrets, ...settings }) => ({
      ...settings,
      hasPassword: this.#hasPassword({ ...settings, secrets }),
      savedSecrets: secretNamesOf(settings).filter((name) =>
        this.#secrets.has({ ...settings, secrets }, name),
      ),
    }));
    const problem = this.#file.problem?.value ?? null;
    const snapshots = [...this.#snapshots.values()];
    return { connections, snapshots, secretsKept: this.#secrets.kept.value, problem };
  }

  #publish(): void {
    this.#state.value = this.#now();
  }
}
