import type { MembersState } from '@shared/contract/members';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { RefCounted } from '../base/ref-counted';
import type { Credentials } from '../etcd/client/credentials';
import { MemberObserver, UNOBSERVED } from '../members/observer';

export interface ObservedMembersOptions {
  readonly endpoints: readonly string[];
  readonly credentials: Credentials;
  readonly intervalMs: () => number;
  readonly log: Log;
}

/**
 * How long members stay observed after the last listener leaves, so that a window that reloads finds them.
 * Milliseconds.
 */
const LINGER_MS = 5000;

/** The members of a remote cluster. They are polled only while somebody listens. */
export class ObservedMembers implements Disposable {
  /** The members as last seen; they are polled while this has listeners. */
  readonly state: Live<MembersState>;
  #options: ObservedMembersOptions;
  readonly #state = new LiveValue(UNOBSERVED);
  readonly #observer = new RefCounted(() => this.#observe(), LINGER_MS);

  constructor(options: ObservedMembersOptions) {
    this.#options = options;
    this.state = this.#observer.live(
      () => this.#state.value,
      (listener) => this.#state.onChange(listener),
    );
  }

  /** Switches to these endpoints or credentials. */
  reconnect(changed: Pick<ObservedMembersOptions, 'endpoints' | 'credentials'>): void {
    this.#options = { ...this.#options, ...changed };
    void this.#observer.renew();
  }

  /** See `MemberObserver.leaderLost`. False while nobody listens. */
  get leaderLost(): boolean {
    return this.#observer.value?.leaderLost ?? false;
  }

  async refresh(): Promise<void> {
    await this.#observer.value?.refresh();
  }

  dispose(): void {
    void this.#observer.dispose();
  }

  #observe(): MemberObserver {
    const { endpoints, credentials, intervalMs, log } = this.#options;
    const observer = new MemberObserver({ intervalMs, log, credentials });
    observer.state.onChange(() => (this.#state.value = observer.state.value));
    observer.setEndpoints(
      endpoints.map((url) => ({ url, name: url.replace(/^https?:\/\//, ''), running: true })),
    );
    return observer;
  }
}
