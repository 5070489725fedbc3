import type { ClientContext, ClientLink, ClientOptions } from '@orpc/client';
import { hello, type AppInfo } from '@shared/contract/app';
import * as v from 'valibot';
import { readonly, ref, shallowReadonly, shallowRef, watch } from 'vue';
import { setAwakeTimeout } from './awake';
import { setEngineClock } from './engine-clock';
import { TransportLost, type TransportTrouble } from './failure';
import { Session, type Transport } from './session';

export type TransportState = 'connecting' | 'open' | 'lost';

/** How often to ping the engine, and how long it may take to answer. Milliseconds. */
const BEAT_EVERY_MS = 3000;
const BEAT_LIMIT_MS = 5000;
const FIRST_RETRY_MS = 100;
const LAST_RETRY_MS = 2000;

/**
 * The connection to the engine, kept open while the page lives. It connects at the first call, and reconnects when its
 * transport closes or hangs. Calls made before the first connection wait for it. Calls made while it is down fail with
 * `TransportLost`, so that an action never runs unexpectedly later.
 */
export class EngineConnection implements ClientLink<ClientContext> {
  readonly #connect: () => Promise<Transport>;
  readonly #state = ref<TransportState>('connecting');
  readonly #trouble = ref<TransportTrouble | null>(null);
  readonly #isSlow = ref(false);
  readonly #info = shallowRef<AppInfo | null>(null);
  #session: Session | null = null;
  #hurry: () => void = () => undefined;
  #started = false;
  #disposed = false;

  /** `connect` opens a transport or fails; `TransportLost` says why. */
  constructor(connect: () => Promise<Transport>) {
    this.#connect = connect;
  }

  readonly state = readonly(this.#state);
  /** Why the transport is lost; null while it is up. */
  readonly trouble = readonly(this.#trouble);
  /** Whether a ping is late behind other messages, so that all states are late, too. It lasts until a ping is on time. */
  readonly isSlow = readonly(this.#isSlow);
  /** The engine that answered last; null before the first answer. */
  readonly info = shallowReadonly(this.#info);

  async call(
    path: readonly string[],
    input: unknown,
    options: ClientOptions<ClientContext>,
  ): Promise<unknown> {
    this.start();
    if (this.#state.value === 'connecting') await this.settled(options.signal);
    if (this.#session === null) throw new TransportLost(this.#trouble.value ?? 'unreachable');
    return this.#session.call(path, input, options);
  }

  /** Waits until the transport is open, through any number of failed attempts. Rejects only with `signal`'s reason. */
  opened(signal?: AbortSignal): Promise<void> {
    this.start();
    return this.#until((state) => state === 'open', signal);
  }

  /** Waits for the first attempt to end, whether it succeeds or fails. */
  settled(signal?: AbortSignal): Promise<void> {
    this.start();
    return this.#until((state) => state !== 'connecting', signal);
  }

  start(): void {
    if (this.#started || this.#disposed) return;
    this.#started = true;
    void this.#run();
  }

  /** Connects again at once if the transport is lost, instead of waiting for the next attempt. */
  retry(): void {
    this.#hurry();
  }

  dispose(): void {
    this.#disposed = true;
    this.#session?.end();
  }

  async #run(): Promise<void> {
    let retryMs = FIRST_RETRY_MS;
    while (!this.#disposed) {
      try {
        const session = new Session(await this.#connect());
        await this.#hello(session);
        this.#session = session;
        this.#trouble.value = null;
        this.#state.value = 'open';
        retryMs = FIRST_RETRY_MS;
        await this.#beat(session);
        this.#trouble.value = 'unreachable';
      } catch (error) {
        this.#trouble.value = error instanceof TransportLost ? error.trouble : 'unreachable';
      }
      this.#session = null;
      this.#state.value = 'lost';
      await Promise.race([delay(retryMs), new Promise<void>((resolve) => (this.#hurry = resolve))]);
      retryMs = Math.min(retryMs * 2, LAST_RETRY_MS);
    }
  }

  /** Returns when the session is lost: closed by the other side, or silent too long. */
  async #beat(session: Session): Promise<void> {
    while (await session.outlives(delay(BEAT_EVERY_MS))) await this.#hello(session).catch(() => undefined);
  }

  async #hello(session: Session): Promise<void> {
    const isQueued = session.queuePing();
    let isLate = false;
    const late = () => {
      isLate = this.#isSlow.value = true;
      if (isQueued()) cancel = setAwakeTimeout(BEAT_LIMIT_MS, late);
      else session.end();
    };
    let cancel = setAwakeTimeout(BEAT_LIMIT_MS, late);
    try {
      const sentAt = performance.now();
      const { now, ...info } = v.parse(
        hello,
        await session.call(['app', 'hello'], undefined, { context: {} }),
      );
      setEngineClock(now, performance.now() - sentAt);
      this.#isSlow.value = isLate;
      if (JSON.stringify(info) !== JSON.stringify(this.#info.value)) this.#info.value = info;
    } catch (error) {
      session.end();
      throw error;
    } finally {
      cancel();
    }
  }

  #until(condition: (state: TransportState) => boolean, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const stop = watch(
        this.#state,
        (state) => {
          if (condition(state)) end(resolve);
        },
        { flush: 'sync' },
      );
      const abort = () => end(() => reject(toError(signal?.reason)));
      const end = (settle: () => void) => {
        stop();
        signal?.removeEventListener('abort', abort);
        settle();
      };
      signal?.addEventListener('abort', abort);
      if (signal?.aborted) abort();
      else if (condition(this.#state.value)) end(resolve);
    });
  }
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function toError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error(String(reason));
}
