import { errorText, Failure } from '../base/failure';
import type { OpenSecrets, Secrets } from '../base/host/capabilities';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';

/**
 * The passwords of connections, encrypted by the system's secret store or kept in memory only. Never on disk in
 * plain text.
 */
export class Passwords {
  readonly #open: OpenSecrets | null;
  #opening: Promise<Secrets | null> | undefined;
  readonly #log: Log;
  readonly #known = new Map<string, string>();
  readonly #kept: LiveValue<boolean>;
  /** Counts how often a password was set or forgotten. */
  #changes = 0;

  constructor(open: OpenSecrets | null, log: Log) {
    this.#open = open;
    this.#log = log;
    this.#kept = new LiveValue(open !== null);
  }

  /** Whether passwords outlive the engine; a store is assumed to work until it is first used. */
  get kept(): Live<boolean> {
    return this.#kept;
  }

  /** Keeps the password of connection `id` in memory. */
  set(id: string, password: string): void {
    this.#changes++;
    this.#known.set(id, password);
  }

  /** The encrypted text of a password, which may be written to disk; null when nothing may. */
  async seal(id: string, password: string): Promise<string | null> {
    try {
      const secrets = await this.#store();
      return secrets && (await secrets.encrypt(password));
    } catch (error) {
      this.#log.warn('a password could not be encrypted; it is kept in memory', {
        id,
        reason: errorText(error),
      });
      return null;
    }
  }

  has(id: string, sealed: string | null): boolean {
    return this.#known.has(id) || (sealed !== null && this.#kept.value);
  }

  /** Fails with PASSWORD_MISSING when the password is unknown, or its store can no longer decrypt it. */
  async get(id: string, sealed: string | null, user: string): Promise<string> {
    const known = this.#known.get(id);
    if (known !== undefined) return known;
    const before = this.#changes;
    try {
      const secrets = sealed === null ? null : await this.#store();
      if (sealed !== null && secrets) {
        const password = await secrets.decrypt(sealed);
        // The store may be slow: a password that was set or forgotten meanwhile is newer.
        if (this.#changes === before) this.#known.set(id, password);
        return password;
      }
    } catch (error) {
      this.#log.warn('a password could not be decrypted', { id, reason: errorText(error) });
    }
    throw new Failure('PASSWORD_MISSING', { user });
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
