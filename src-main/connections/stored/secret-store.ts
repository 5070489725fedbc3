import type { ConnectionSecrets } from '@shared/contract/connections';
import { errorText } from '../../base/failure';
import type { OpenSecrets, Secrets } from '../../base/host/capabilities';
import { type Live, LiveValue } from '../../base/live';
import type { Log } from '../../base/log';

/** A connection with its secrets as they are on disk, encrypted. */
interface Holder {
  readonly id: string;
  readonly secrets: ConnectionSecrets;
}

/**
 * The secrets of connections by name, encrypted by the system's secret store or kept in memory only. Never on disk in
 * plain text.
 */
export class SecretStore {
  readonly #open: OpenSecrets | null;
  #opening: Promise<Secrets | null> | undefined;
  readonly #log: Log;
  /** By connection. */
  readonly #known = new Map<string, ConnectionSecrets>();
  readonly #kept: LiveValue<boolean>;
  /** Counts how often secrets were set or forgotten. */
  #changes = 0;

  constructor(open: OpenSecrets | null, log: Log) {
    this.#open = open;
    this.#log = log;
    this.#kept = new LiveValue(open !== null);
  }

  /** Whether secrets outlive the engine; a store is assumed to work until it is first used. */
  get kept(): Live<boolean> {
    return this.#kept;
  }

  /** The secrets of connection `id` that are in memory. */
  known(id: string): ConnectionSecrets {
    return this.#known.get(id) ?? {};
  }

  /** Replaces the secrets of connection `id` in memory. */
  set(id: string, secrets: ConnectionSecrets): void {
    this.#changes++;
    this.#known.set(id, secrets);
  }

  /** The encrypted texts, which may be written to disk. Leaves out what cannot be encrypted. */
  async seal(secrets: ConnectionSecrets): Promise<ConnectionSecrets> {
    const sealed: Record<string, string> = {};
    try {
      for (const [name, secret] of Object.entries(secrets)) {
        const store = await this.#store();
        if (store) sealed[name] = await store.encrypt(secret);
      }
    } catch (error) {
      this.#log.warn('a secret could not be encrypted; it is kept in memory', { reason: errorText(error) });
    }
    return sealed;
  }

  has({ id, secrets }: Holder, name: string): boolean {
    return name in this.known(id) || (name in secrets && this.#kept.value);
  }

  /** undefined when the secret is unknown, or its store can no longer decrypt it. */
  async get({ id, secrets }: Holder, name: string): Promise<string | undefined> {
    const [known, sealed] = [this.known(id)[name], secrets[name]];
    if (known !== undefined || sealed === undefined) return known;
    const before = this.#changes;
    try {
      const secret = await (await this.#store())?.decrypt(sealed);
      // The store may be slow: a secret that was set or forgotten meanwhile is newer.
      if (secret !== undefined && this.#changes === before)
        this.#known.set(id, { ...this.known(id), [name]: secret });
      return secret;
    } catch (error) {
      this.#log.warn('a secret could not be decrypted', { id, reason: errorText(error) });
      return undefined;
    }
  }

  /** Those of the named secrets that `get` finds. */
  async getAll(holder: Holder, names: readonly string[]): Promise<ConnectionSecrets> {
    const found: Record<string, string> = {};
    for (const name of names) {
      const secret = await this.get(holder, name);
      if (secret !== undefined) found[name] = secret;
    }
    return found;
  }

  forget(id: string): void {
    this.#changes++;
    this.#known.delete(id);
  }

  /** Opens the store at its first use. A store that did not answer is asked again at the next use. */
  async #store(): Promise<Secrets | null> {
    try {
      const secrets = (await (this.#opening ??= this.#open?.())) ?? null;
      this.#kept.value = secrets !== null;
      return secrets;
    } catch (error) {
      this.#opening = undefined;
      this.#kept.value = false;
      throw error;
    }
  }
}
