import type { FailureValue } from '@shared/contract/base/failures';
import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import { runsOf } from '../../base/bytes/key-run.fixture';
import { Failure } from '../../base/failure';
import { toDisposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import type { KeyPage } from '../../etcd/calls/key-pages';
import type { KeyEvent, KeyListener, KeyspaceSource, OtherHistory } from './source';

interface Watcher {
  readonly range: KeyRange;
  readonly listener: KeyListener;
}

/** A key store with revisions, like etcd's, that a test writes to, compacts and breaks. */
export class FakeSource implements KeyspaceSource {
  readonly #log: KeyEvent[] = [];
  readonly #watchers = new Set<Watcher>();
  readonly #reconnects = new Listeners();
  readonly otherHistories = new Listeners<[OtherHistory]>();
  #compacted = 0n;
  /** Keys in a page. */
  pageSize = 7;
  /** The failure of listing all keys. */
  refusal: FailureValue | null = null;
  /** The failure of each watch. */
  watchRefusal: FailureValue | null = null;
  /** The ranges that the user may list. */
  grants: readonly KeyRange[] = [];
  /** Called before each page, so that a test can write in between. */
  betweenPages: () => void = () => undefined;
  listings = 0;

  get revision(): bigint {
    return BigInt(this.#log.length + 1);
  }

  get watchers(): number {
    return this.#watchers.size;
  }

  put(key: Uint8Array): void {
    this.#write({ kind: 'put', key, revision: this.revision + 1n });
  }

  delete(key: Uint8Array): void {
    if (this.keysAt(this.revision).some((one) => Buffer.compare(one, key) === 0))
      this.#write({ kind: 'delete', key, revision: this.revision + 1n });
  }

  compact(revision = this.revision): void {
    this.#compacted = revision;
  }

  /** Ends all watches like a cluster that compacted events they had not received. */
  miss(unseen: () => void): void {
    const watchers = [...this.#watchers];
    this.#watchers.clear();
    unseen();
    this.compact();
    for (const { listener } of watchers) listener.missed({ kind: 'compacted', revision: this.#compacted });
  }

  tell(tell: (listener: KeyListener) => void): void {
    for (const { listener } of [...this.#watchers]) tell(listener);
  }

  keysAt(revision: bigint): Uint8Array[] {
    const keys = new Map<string, Uint8Array>();
    for (const { kind, key, revision: at } of this.#log) {
      if (at > revision) break;
      if (kind === 'put') keys.set(String(key), key);
      else keys.delete(String(key));
    }
    return [...keys.values()].sort((a, b) => Buffer.compare(a, b));
  }

  async *pages(range: KeyRange, revision: bigint | null, signal: AbortSignal): AsyncGenerator<KeyPage> {
    this.listings++;
    const at = revision ?? this.revision;
    const isAll = range.key.length === 1 && range.key[0] === 0 && endOf(range) === null;
    for (let from = 0; ; from += this.pageSize) {
      await Promise.resolve();
      if (signal.aborted) throw new Failure('CANCELLED', { action: 'Range' });
      if (this.refusal && isAll) throw new Failure(this.refusal.code, this.refusal.data);
      if (at < this.#compacted)
        throw new Failure('REVISION_COMPACTED', { revision: String(at), compacted: null });
      const keys = this.keysAt(at).filter((key) => within(range, key));
      const page = keys.slice(from, from + this.pageSize);
      yield { revision: at, count: keys.length - from, runs: () => runsOf(page) };
      this.betweenPages();
      if (from + this.pageSize >= keys.length) return;
    }
  }

  few(range: KeyRange, revision: bigint): Promise<KeyPage | null> {
    const keys = this.keysAt(revision).filter((key) => within(range, key));
    return Promise.resolve(
      keys.length > this.pageSize ? null : { revision, count: keys.length, runs: () => runsOf(keys) },
    );
  }

  watch(range: KeyRange, from: bigint, listener: KeyListener) {
    const watcher = { range, listener };
    const refusal = this.watchRefusal;
    if (refusal) queueMicrotask(() => listener.failed(refusal));
    else if (from <= this.#compacted)
      queueMicrotask(() => listener.missed({ kind: 'compacted', revision: this.#compacted }));
    else {
      this.#watchers.add(watcher);
      listener.following(null);
      const missed = this.#log.filter((event) => event.revision >= from && within(range, event.key));
      if (missed.length > 0) listener.events(missed, true);
    }
    return toDisposable(() => void this.#watchers.delete(watcher));
  }

  onReconnect(listener: () => void) {
    return this.#reconnects.add(listener);
  }

  onOtherHistory(listener: (other: OtherHistory) => void) {
    return this.otherHistories.add(listener);
  }

  checkHistory(): Promise<void> {
    return Promise.resolve();
  }

  checkKeys(): Promise<void> {
    return Promise.resolve();
  }

  onRegranted() {
    return toDisposable(() => undefined);
  }

  /** Acts as another cluster with these keys. */
  reconnect(keys: readonly Uint8Array[]): void {
    this.#log.length = 0;
    for (const key of keys) this.put(key);
    this.#reconnects.emit();
  }

  clusterId() {
    return 'c1';
  }

  certificateUser() {
    return null;
  }

  granted() {
    return Promise.resolve(this.grants);
  }

  #write(event: KeyEvent): void {
    this.#log.push(event);
    for (const { range, listener } of [...this.#watchers])
      if (within(range, event.key)) listener.events([event], true);
  }
}

function within(range: KeyRange, key: Uint8Array): boolean {
  const end = endOf(range);
  return Buffer.compare(key, range.key) >= 0 && (end === null || Buffer.compare(key, end) < 0);
}
