import { toText } from '@shared/bytes';
import { isSingleKey, type Site, type SiteEntry, type SiteState } from '@shared/contract/patterns';
import type { Disposable } from '../../base/lifecycle';
import { type Live, LiveValue } from '../../base/live';
import type { Log } from '../../base/log';
import { maskedValue } from '../../base/secrets/verdict';
import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import { hexId } from '../../etcd/ids';
import type { EtcdClient } from '../../etcd/client/client';
import { type Keys, Mirror } from '../../etcd/watch/mirror';
import { Backlog } from './backlog';
import { earlierKeys } from './earlier-keys';
import { History, type When } from './history';
import { meaningOf } from './meaning';
import { rangeOf } from './range';
import { Terms } from './terms';

type Entries = ReadonlyMap<string, SiteEntry>;

/**
 * The state is sent whole, so a large site waits longer between two of them: up to a second, or four for binary values, whose
 * text is longer. Milliseconds.
 */
function restMs({ keys, bytes }: Mirror, entries: Entries): number {
  const characters = [...entries.values()].reduce((sum, { value }) => sum + value.length, 0);
  return 10 + Math.max(keys.size, bytes / 1024, characters / 1024);
}

/** The keys of a site as its pattern reads them, and what has happened to them since somebody began to look. */
export class SiteView implements Disposable {
  readonly mirror: Mirror;
  readonly #client: EtcdClient;
  readonly #site: Site;
  readonly #prefixBytes: number;
  readonly #state: LiveValue<SiteState>;
  readonly #histories: Disposable;
  readonly #backlog = new Backlog((key) => this.#entries.has(key));
  readonly #terms = new Terms();
  #history = new History();
  /** Cancels the search for the last change before the listing; null when none is running. */
  #recall: AbortController | null = null;
  /** Whether the cluster has another history than at the last listing. */
  #wentBack = false;
  #entries = new Map<string, SiteEntry>();
  #listed = { at: 0, clusterId: '0' };
  #held: { readonly by: string; readonly since: number | null } = { by: '', since: null };
  #publishing: NodeJS.Timeout | undefined;

  constructor(client: EtcdClient, site: Site, log: Log) {
    const range = rangeOf(site);
    this.#client = client;
    this.#site = site;
    this.#prefixBytes = range.key.length;
    this.#histories = client.lineage.onWentBack(() => (this.#wentBack = true));
    this.mirror = new Mirror(client, range, log, {
      listed: (keys) => this.#list(keys),
      changed: (key, kv, revision, isLate) =>
        this.#backlog.add({ key, kv, when: { revision: String(revision), at: isLate ? null : Date.now() } }),
    });
    this.#state = new LiveValue(this.#now());
    this.mirror.onChange(() => {
      this.#publishing ??= setTimeout(() => this.#publish(), restMs(this.mirror, this.#entries));
    });
  }

  get state(): Live<SiteState> {
    return this.#state;
  }

  dispose(): void {
    this.mirror.dispose();
    this.#endRecall();
    void this.#histories.dispose();
    clearTimeout(this.#publishing);
  }

  #list(keys: Keys): void {
    this.#catchUp();
    const [before, clusterId] = [this.#entries, hexId(this.#client.lineage.clusterId)];
    const isSameHistory = this.#listed.clusterId === clusterId && !this.#wentBack;
    this.#wentBack = false;
    this.#listed = { at: Date.now(), clusterId };
    this.#entries = this.#entriesOf(keys);
    this.#held = { by: this.#holderOf(this.#inOrder()), since: null };
    if (isSameHistory) {
      this.#noteAll(this.#history, this.#upToNow(), before, this.#entries);
      return;
    }
    this.#history = new History();
    this.#endRecall();
    if (this.#site.pattern === 'config') void this.#recallLatestChange(keys);
  }

  #upToNow(): When {
    return { revision: String(this.mirror.revision), at: null, isSum: true };
  }

  #catchUp(): void {
    const changes = this.#backlog.take();
    for (const { key, kv, when } of changes) {
      const before = this.#entries.get(key);
      const isSameKey = before?.createRevision === String(kv?.createRevision);
      const after = kv ? this.#entryOf(key, kv, isSameKey ? before.since : when.at, when.at) : undefined;
      if (after) this.#entries.set(key, after);
      else this.#entries.delete(key);
      this.#note(this.#history, when, before, after);
      // The key may go to another holder and back before the next state is sent.
      if (isSingleKey(this.#site)) this.#noteHolder(this.#inOrder(), when.at);
    }
    if (changes.every(({ when }) => when.at !== null)) return;
    // Changes from an outage have no time. We only know that they happened before now.
    this.#listed = { ...this.#listed, at: Date.now() };
    this.#noteHolder(this.#inOrder(), null);
  }

  #noteHolder(entries: readonly SiteEntry[], since: number | null): void {
    const by = this.#holderOf(entries);
    if (by !== this.#held.by) this.#held = { by, since };
  }

  /** A user who opens a configuration after a bad change wants to roll that change back. */
  async #recallLatestChange(keys: Keys): Promise<void> {
    const { signal } = (this.#recall = new AbortController());
    // After a compaction there is no earlier revision, and so no change to tell.
    const earlier = await this.#latestChange(keys, signal).catch(() => new History());
    if (signal.aborted) return;
    this.#recall = null;
    this.#history.addEarlier(earlier);
    this.#publish();
  }

  #endRecall(): void {
    this.#recall?.abort();
    this.#recall = null;
  }

  /** The latest write to the keys that were just listed, and the deletions since. */
  async #latestChange(keys: Keys, signal: AbortSignal): Promise<History> {
    const [history, listed, upToListing] = [new History(), new Map(this.#entries), this.#upToNow()];
    const latest = [...keys.values()].reduce(
      (max, { modRevision }) => (modRevision > max ? modRevision : max),
      0n,
    );
    if (latest < 2n) return history;
    const range = rangeOf(this.#site);
    const atLatest = await earlierKeys(this.#client, range, latest, keys, signal);
    const before = this.#entriesOf(await earlierKeys(this.#client, range, latest - 1n, atLatest, signal));
    const after = this.#entriesOf(atLatest);
    this.#noteAll(history, { revision: String(latest), at: null }, before, after);
    // Keys that were deleted since have no revision to go by.
    this.#noteAll(history, upToListing, after, listed);
    return history;
  }

  #noteAll(history: History, when: When, before: Entries, after: Entries): void {
    for (const key of new Set([...before.keys(), ...after.keys()]))
      this.#note(history, when, before.get(key), after.get(key));
  }

  #note(history: History, when: When, before?: SiteEntry, after?: SiteEntry): void {
    const { name = '', service = '' } = after ?? before ?? {};
    const isConfig = this.#site.pattern === 'config';
    const part = isConfig ? 'value' : 'who';
    history.add(when, {
      name,
      service,
      before: before?.[part] ?? null,
      after: after?.[part] ?? null,
      maskedBefore: before?.masked,
      maskedAfter: after?.masked,
      lease: isConfig && before?.lease !== after?.lease ? before?.lease : undefined,
    });
  }

  #entriesOf(keys: Keys): Map<string, SiteEntry> {
    return new Map([...keys].map(([key, kv]) => [key, this.#entryOf(key, kv, null, null)]));
  }

  #entryOf(key: string, kv: KeyValue, since: number | null, writtenAt: number | null): SiteEntry {
    const { pattern } = this.#site;
    const { term, ...meaning } = meaningOf(pattern, key, kv.value);
    const masked = pattern === 'config' ? maskedValue(kv.key, kv.value) : null;
    return {
      name: toText(kv.key.subarray(this.#prefixBytes)),
      value: pattern === 'config' ? toText(kv.value) : '',
      ...(masked !== null && { masked: toText(Buffer.from(masked)) }),
      ...meaning,
      term: term && this.#terms.byOurClock(term, this.#entries.get(key)?.term ?? null, writtenAt),
      createRevision: String(kv.createRevision),
      modRevision: String(kv.modRevision),
      lease: kv.lease === 0n ? null : hexId(kv.lease),
      since,
    };
  }

  #inOrder(): SiteEntry[] {
    const isQueue = this.#site.pattern === 'election' || this.#site.pattern === 'lock';
    return [...this.#entries.values()].sort(
      (one, other) =>
        (isQueue ? Number(BigInt(one.createRevision) - BigInt(other.createRevision)) : 0) ||
        (one.name < other.name ? -1 : 1),
    );
  }

  /** In a queue a new value is a proclamation; in a single key it is another holder. */
  #holderOf([first]: readonly SiteEntry[]): string {
    return first ? first.createRevision + (isSingleKey(this.#site) ? first.who : '') : '';
  }

  #now(): SiteState {
    const { revision, isLive, failure } = this.mirror;
    const entries = this.#inOrder();
    this.#noteHolder(entries, Date.now());
    return {
      status: revision === null ? 'loading' : isLive ? 'live' : 'stale',
      failure,
      clusterId: this.#listed.clusterId,
      listedAt: this.#listed.at,
      entries,
      heldSince: entries[0]?.term?.acquiredAt ?? this.#held.since,
      history: this.#history.changes,
      isRecalling: this.#recall !== null,
    };
  }

  #publish(): void {
    clearTimeout(this.#publishing);
    this.#publishing = undefined;
    this.#catchUp();
    this.#state.value = this.#now();
  }
}
