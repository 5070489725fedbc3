import { isDeepStrictEqual } from 'node:util';
import { toText } from '@shared/bytes';
import type { FailureCode, FailureValue } from '@shared/contract/base/failures';
import { isAccessDenied } from '@shared/contract/base/refusals';
import type { KeyRange } from '@shared/contract/keys';
import { Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import type { Log } from '../../base/log';
import { Backoff, refusalBackoffMs, cooldownMs } from '../../base/scheduling/backoff';
import { sleepUntilWoken } from '../../base/scheduling/sleep';
import { readSmallRange, type SmallRange } from '../calls/small-range';
import { asFailure } from '../failures';
import { type Event, Event_EventType, type KeyValue } from '../gen/mvcc_pb';
import type { CallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import { WatchSession } from './watch';
import { checkHistory } from './watch-start';

/**
 * What a mirror holds at most: keys, their size with their values, and the size of one key. Its text can be four times as long,
 * and V8 hashes a text above 16,383 characters by its length alone.
 */
const LIMITS = { keys: 1000, kib: 1024, keyKib: 2 };
const BOUNDS = { keys: LIMITS.keys, bytes: LIMITS.kib * 1024, pages: { first: 16, max: LIMITS.keys } };
/** The longest rest before a range that was too large is read again. Milliseconds. */
const MAX_REST_MS = 5 * 60_000;

type Pair = Pick<KeyValue, 'key' | 'value'>;

/** Keys with their values, by the escaped text of the key. */
export type Keys = ReadonlyMap<string, KeyValue>;

/** Hears of each change before the mirror's listeners do. */
export interface MirrorFollower {
  /** All keys were read, at first or because events were missed. */
  listed(keys: Keys): void;
  /** `kv` is null for a key that was deleted. `isLate`: it happened while the watch was interrupted. */
  changed(key: string, kv: KeyValue | null, revision: bigint, isLate: boolean): void;
}

/** Reads a small range, now or at `revision`. PREFIX_TOO_LARGE, and as `range` fails. */
export async function readKeys(client: EtcdClient, of: SmallRange, options?: CallOptions) {
  const read = await readSmallRange(client, of, BOUNDS, options);
  if (!read) throw new Failure('PREFIX_TOO_LARGE', LIMITS);
  const { kvs, bytes, revision } = read;
  refuseTooMuch(kvs);
  return { keys: new Map(kvs.map((kv) => [toText(kv.key), copyOf(kv)])), bytes, revision };
}

/** PREFIX_TOO_LARGE when a mirror cannot hold these keys. */
export function refuseTooMuch(kvs: readonly Pair[]): void {
  const bytes = kvs.reduce((sum, kv) => sum + sizeOf(kv), 0);
  if (isTooMuch(kvs.length, bytes) || kvs.some(hasLongKey)) throw new Failure('PREFIX_TOO_LARGE', LIMITS);
}

/**
 * A copy of a small range with its values. It lists the range, watches from the next revision, and lists again whenever the
 * watch cannot be complete. While etcd does not answer, it keeps what it knew.
 */
export class Mirror implements Disposable {
  /** Of the listing, or of the latest event since; null before the first listing. */
  revision: bigint | null = null;
  isLive = false;
  /** Why it is not live, if that is known. */
  failure: FailureValue | null = null;
  /** The size of its keys and values. */
  bytes = 0;
  #keys = new Map<string, KeyValue>();
  readonly #client: EtcdClient;
  readonly #range: KeyRange;
  readonly #log: Log;
  readonly #follower: MirrorFollower | undefined;
  readonly #listeners = new Listeners();
  readonly #ended = new AbortController();
  #endWatch = (): void => undefined;

  constructor(client: EtcdClient, of: KeyRange, log: Log, follower?: MirrorFollower) {
    this.#client = client;
    this.#range = of;
    this.#log = log;
    this.#follower = follower;
    void this.#run();
  }

  get keys(): Keys {
    return this.#keys;
  }

  /** Whether the key that was created at that revision is known to be deleted. */
  hasLost(key: string, createRevision: bigint): boolean {
    return (this.revision ?? 0n) >= createRevision && this.#keys.get(key)?.createRevision !== createRevision;
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  dispose(): void {
    this.#ended.abort();
    this.#endWatch();
  }

  async #run(): Promise<void> {
    const { signal } = this.#ended;
    const backoff = new Backoff();
    let refusals = 0;
    while (!signal.aborted && !this.#client.disposed) {
      const startedAt = performance.now();
      try {
        await checkHistory(this.#client, signal);
        const listing = await readKeys(this.#client, this.#range, { signal });
        if (this.#ended.signal.aborted) return;
        ({ keys: this.#keys, bytes: this.bytes, revision: this.revision } = listing);
        refusals = 0;
        this.#follower?.listed(this.#keys);
        this.#tell(true, null);
        await this.#watch(listing.revision + 1n);
        this.#tell(false, null);
      } catch (error) {
        this.#tell(false, asFailure(error).value);
      }
      const code = this.failure?.code;
      const restMs =
        code === 'PREFIX_TOO_LARGE' ? Math.min(cooldownMs(performance.now() - startedAt), MAX_REST_MS) : 0;
      const waitMs =
        code && isLasting(code) ? Math.max(refusalBackoffMs(refusals++), restMs) : backoff.next();
      await sleepUntilWoken(waitMs, signal, (wake) => this.#client.onReconnect(wake));
    }
  }

  /** Resolves when the range must be listed again. */
  #watch(startRevision: bigint): Promise<void> {
    return new Promise((resolve) => {
      let isOver = false;
      const end = () => {
        isOver = true;
        session.dispose();
        void reconnects.dispose();
        resolve();
      };
      // A batch can end in the middle of a revision.
      let partial: Event[] = [];
      const events = (batch: readonly Event[]) => {
        const all = [...partial, ...batch];
        const whole = all.filter(({ kv }) => (kv?.modRevision ?? 0n) <= (session.revision ?? 0n));
        partial = all.slice(whole.length);
        const partialBytes = partial.reduce((sum, { kv }) => sum + sizeOf(kv), 0);
        if (isOver || !this.#apply(whole, session.resumedAt) || isTooMuch(partial.length, partialBytes))
          end();
        else this.#listeners.emit();
      };
      const reconnects = this.#client.onReconnect(end);
      const outage = () => void this.#stillHolds(session.revision ?? 0n).then((holds) => holds || end());
      const listener = { events, gap: end, uncertain: end, wentBack: end, outage };
      const session = new WatchSession(this.#client, { ...this.#range, startRevision }, listener, this.#log);
      session.state.onChange(() => {
        const state = session.state.value;
        if (isOver) return;
        if (state.kind === 'open') this.#tell(state.behind === null, null);
        else this.#tell(false, state.failure);
      });
      this.#endWatch = end;
    });
  }

  /** Lists the range again at the revision that the mirror has reached. A restore may have given it other keys there. */
  async #stillHolds(revision: bigint): Promise<boolean> {
    const known = new Map(this.#keys);
    const { signal } = this.#ended;
    const read = await readKeys(this.#client, { ...this.#range, revision }, { signal }).catch(() => null);
    return isDeepStrictEqual(read?.keys, known);
  }

  /** Takes all events or, when they do not fit, none: half a transaction is a state that never existed. */
  #apply(events: readonly Event[], resumedAt: bigint): boolean {
    if (events.some(({ kv }) => kv && (hasLongKey(kv) || isTooMuch(0, sizeOf(kv))))) return false;
    const changes = events.flatMap(({ type, kv }) =>
      kv
        ? {
            key: toText(kv.key),
            after: type === Event_EventType.PUT ? copyOf(kv) : null,
            revision: kv.modRevision,
          }
        : [],
    );
    let [count, bytes] = [this.#keys.size, this.bytes];
    for (const [key, after] of new Map(changes.map((each) => [each.key, each.after]))) {
      count += Number(after !== null) - Number(this.#keys.has(key));
      bytes += sizeOf(after) - sizeOf(this.#keys.get(key));
    }
    if (isTooMuch(count, bytes)) return false;
    this.bytes = bytes;
    for (const { key, after, revision } of changes) {
      if (after) this.#keys.set(key, after);
      else this.#keys.delete(key);
      this.revision = revision;
      this.#follower?.changed(key, after, revision, revision <= resumedAt);
    }
    return true;
  }

  #tell(isLive: boolean, failure: FailureValue | null): void {
    if (this.#ended.signal.aborted) return;
    this.isLive = isLive;
    this.failure = failure;
    this.#listeners.emit();
  }
}

/** Whether the failure will last, so that a quick retry is useless. */
function isLasting(code: FailureCode): boolean {
  return isAccessDenied(code) || code === 'PREFIX_TOO_LARGE' || code === 'ANSWER_TOO_LARGE';
}

function isTooMuch(keys: number, bytes: number): boolean {
  return keys > BOUNDS.keys || bytes > BOUNDS.bytes;
}

function hasLongKey({ key }: Pair): boolean {
  return key.length > LIMITS.keyKib * 1024;
}

function sizeOf(kv: Pair | null | undefined): number {
  return kv ? kv.key.length + kv.value.length : 0;
}

/** Its bytes are views, which would keep their whole message in memory. */
function copyOf(kv: KeyValue): KeyValue {
  return { ...kv, key: new Uint8Array(kv.key), value: new Uint8Array(kv.value) };
}
