import { isDeepStrictEqual } from 'node:util';
import type { MembersState } from '@shared/contract/members';
import type { MemberSpace, StorageState } from '@shared/contract/storage';
import type { UsageSummary } from '@shared/contract/usage';
import { isFailure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { valueOf } from '../etcd/metrics/scrape';
import type { MembersSource } from '../members/source';
import type { MemberMetrics } from '../metrics/scraper';
import { SizeTrend } from './growth';
import { quotaFrom } from './quota';
import { type Answering, answeringIn, askMembers, hindranceIn, unreachedIn } from './readiness';

/** A quota changes only when its member restarts. Milliseconds. */
const QUOTA_LASTS_MS = 300_000;

interface Sources {
  readonly members: () => MembersSource;
  readonly usage: () => Live<UsageSummary | null>;
  readonly metrics: () => Promise<readonly MemberMetrics[]>;
  /** The quota in a local cluster's settings; null for a remote one. Bytes. */
  readonly configured: () => number | null;
  readonly log: Log;
}

/** Works out the space of one connection's members from their status. It remembers their sizes, and polls nothing by itself. */
export class Gauge implements Disposable {
  /** By cluster ID and member ID. */
  readonly #trends = new Map<string, SizeTrend>();
  #quotas: ReadonlyMap<string | null, number | null> = new Map();
  /** The members that answered when the metrics were last read. One that comes back may have another quota. */
  #scraped = { of: '', at: -Infinity, done: Promise.resolve() };

  /** It begins with the sizes that `origin` has seen, which measures the same members. */
  constructor(
    private readonly sources: Sources,
    origin: Gauge | null,
  ) {
    for (const [member, trend] of origin ? origin.#trends : []) this.#trends.set(member, trend.copy());
  }

  /** Asks the members now. */
  async current(): Promise<StorageState> {
    const state = await askMembers(this.sources.members());
    await this.#learnQuotas(state);
    return this.#stateOf(state);
  }

  /** Follows the members until it is disposed of. */
  follow(): Disposable & { readonly state: Live<StorageState> } {
    const [members, usage] = [this.sources.members().state, this.sources.usage()];
    const state = new LiveValue(this.#stateOf(members.value));
    const publish = () => {
      const now = this.#stateOf(members.value);
      if (!isDeepStrictEqual(now, state.value)) state.value = now;
    };
    const store = new DisposableStore();
    let awaited: Promise<void> | null = null;
    const update = () => {
      publish();
      const learning = this.#learnQuotas(members.value);
      if (learning === awaited) return;
      awaited = learning;
      learning
        .then(publish)
        .catch((error: unknown) => this.sources.log.error('could not read the quotas', { error }));
    };
    store.add(members.onChange(update));
    store.add(usage.onChange(publish));
    update();
    return { state, dispose: () => store.dispose() };
  }

  dispose(): void {
    this.#trends.clear();
  }

  #stateOf(state: MembersState): StorageState {
    const answering = answeringIn(state);
    const scan = this.sources.usage().value;
    return {
      clusterId: answering[0]?.clusterId,
      members: answering.map((member) => this.#spaceOf(member)),
      unreached: unreachedIn(state),
      hindrance: state.rows.some(({ status, failure }) => status ?? failure) ? hindranceIn(state) : null,
      live: scan?.scope === 'all' ? { bytes: scan.liveStoredBytes, at: scan.at } : null,
    };
  }

  #spaceOf(member: Answering): MemberSpace {
    const { clusterId, memberId, name, endpoint, isLeader, isLearner, dbSize, dbSizeInUse, at } = member;
    const size = dbSize ?? 0;
    const others = { settings: this.sources.configured(), metrics: this.#quotas.get(memberId) ?? null };
    const { quota, quotaSource } = quotaFrom(member, others);
    const trend = this.#trends.get(`${clusterId} ${memberId}`) ?? new SizeTrend();
    this.#trends.set(`${clusterId} ${memberId}`, trend);
    trend.note(Date.parse(at), size);
    const inUse = Math.min(size, dbSizeInUse ?? size);
    return {
      memberId,
      name,
      endpoint,
      isLeader,
      isLearner,
      size,
      inUse,
      quota,
      quotaSource,
      growth: trend.growth(quota),
    };
  }

  /** Reads the metrics if a remote member tells no quota, and they were not read lately. */
  #learnQuotas(state: MembersState): Promise<void> {
    const of = answeringIn(state)
      .flatMap(({ memberId, dbSizeQuota }) => (dbSizeQuota ? [] : memberId))
      .join();
    const isKnown = of === this.#scraped.of && performance.now() - this.#scraped.at < QUOTA_LASTS_MS;
    if (of !== '' && !isKnown && !state.isProxied && this.sources.configured() === null)
      this.#scraped = { of, at: performance.now(), done: this.#scrape() };
    else if (of === '') this.#scraped = { ...this.#scraped, of };
    return this.#scraped.done;
  }

  async #scrape(): Promise<void> {
    try {
      const found = (await this.sources.metrics()).flatMap(({ memberId, latest }) =>
        latest ? [[memberId, valueOf(latest, 'etcd_server_quota_backend_bytes')] as const] : [],
      );
      this.#quotas = new Map([...this.#quotas, ...found]);
    } catch (error) {
      if (!isFailure(error)) throw error;
    }
  }
}
