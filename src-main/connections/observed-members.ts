import { keepsStatus, type MembersState } from '@shared/contract/members';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue, waitAtMost } from '../base/live';
import type { Log } from '../base/log';
import { RefCounted } from '../base/ref-counted';
import type { Credentials } from '../etcd/client/credentials';
import { MemberObserver, UNOBSERVED } from '../members/observer';
import type { MemberSampler, RemoteMembersSource } from '../members/source';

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
/** How long `current` waits for a member that hangs, once another has answered. Milliseconds. */
const HUNG_MS = 2000;

/** The members of a remote cluster. They are polled only while somebody listens. */
export class ObservedMembers implements RemoteMembersSource, Disposable {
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
    await this.#observer.value?.refreshWithList();
  }

  get credentials(): Credentials {
    return this.#options.credentials;
  }

  async current(): Promise<MembersState> {
    const held = this.#observer.hold();
    try {
      const { state } = held.value;
      const asked = held.value.refreshWithList();
      await waitAtMost(asked, HUNG_MS);
      if (state.value.list === null) await asked;
      return state.value;
    } finally {
      void held.dispose();
    }
  }

  /** While the members are polled anyway, it asks nothing. */
  sampler(): MemberSampler {
    let own: { readonly observer: MemberObserver; readonly options: ObservedMembersOptions } | null = null;
    let source: MemberObserver | null = null;
    const dispose = () => {
      own?.observer.dispose();
      own = null;
    };
    const ask = async () => {
      source = this.#observer.value;
      if (source || own?.options !== this.#options) dispose();
      if (source) return;
      own ??= { observer: observerOf(this.#options, { isManual: true }), options: this.#options };
      source = own.observer;
      await source.refreshWithList();
      // gRPC would go on dialling a dead endpoint until the next turn.
      if (source.state.value.rows.some((row) => row.failure && !keepsStatus(row))) dispose();
    };
    return {
      get state() {
        return source?.state.value ?? UNOBSERVED;
      },
      ask,
      dispose,
    };
  }

  dispose(): void {
    void this.#observer.dispose();
  }

  #observe(): MemberObserver {
    const observer = observerOf(this.#options, { isManual: false });
    const publish = () => (this.#state.value = observer.state.value);
    observer.state.onChange(publish);
    publish();
    return observer;
  }
}

function observerOf(
  { endpoints, ...options }: ObservedMembersOptions,
  { isManual }: { readonly isManual: boolean },
): MemberObserver {
  const observer = new MemberObserver({ ...options, isManual });
  observer.setEndpoints(
    endpoints.map((url) => ({ url, name: url.replace(/^https?:\/\//, ''), running: true })),
  );
  return observer;
}
