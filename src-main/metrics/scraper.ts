import { setMaxListeners } from 'node:events';
import { ELECTION_LIMIT } from '@shared/etcd/limits';
import type { MetricsProblem } from '@shared/contract/metrics';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue, waitAtMost } from '../base/live';
import type { EtcdClient } from '../etcd/client/client';
import { fetchScrape } from '../etcd/metrics/fetch';
import { hasRestarted, type Scrape } from '../etcd/metrics/scrape';
import type { MembersSource } from '../members/source';
import { type Finding, scrapeMembers } from './round';

/** The metrics of one member. It has either `latest` or `problem`. */
export interface MemberMetrics extends Pick<Finding, 'memberId' | 'name' | 'endpoint'> {
  readonly latest: Scrape | null;
  /** Some scrapes before `latest`, oldest first: of the last 15 minutes, and since the member last started. */
  readonly earlier: readonly Scrape[];
  readonly problem: MetricsProblem | null;
}

export interface Round {
  /** When it began, in milliseconds since 1970. */
  readonly at: number;
  /** In hex; null when no member tells it. */
  readonly clusterId: string | null;
  readonly members: readonly MemberMetrics[];
}

export interface ScrapeSource {
  client(): Pick<EtcdClient, 'reach' | 'limitMs'>;
  members(): MembersSource;
  /** The addresses that the connection names for metrics. */
  addresses(): readonly string[];
}

/** The limit of one scrape on a link without delay. Milliseconds. */
const LIMIT_MS = 3000;
/** How long to wait for the status of a member that hangs, once another has answered. Milliseconds. */
const HUNG_MS = 1000;
/** The least time between the earlier scrapes that are kept. Milliseconds. */
const KEEP_EVERY_MS = 90_000;

/** Scrapes the members of one connection when it is asked to, and keeps a few earlier scrapes. */
export class Scraper implements Disposable {
  readonly #source: ScrapeSource;
  readonly #round = new LiveValue<Round>({ at: 0, clusterId: null, members: [] });
  readonly #ended = new AbortController();
  /** By member ID. */
  #kept: ReadonlyMap<string | null, readonly Scrape[]>;
  #running: Promise<Round> | null = null;

  /** It begins with the earlier scrapes of `origin`, which scrapes the same members. */
  constructor(source: ScrapeSource, origin: Scraper | null = null) {
    this.#kept = origin ? origin.#kept : new Map();
    this.#source = source;
    setMaxListeners(0, this.#ended.signal);
  }

  get round(): Live<Round> {
    return this.#round;
  }

  /** Concurrent callers share one round. Fails as `Connections.client` does. */
  scrape(): Promise<Round> {
    return (this.#running ??= this.#scrape().finally(() => (this.#running = null)));
  }

  dispose(): void {
    this.#ended.abort();
  }

  async #scrape(): Promise<Round> {
    const client = this.#source.client();
    const source = this.#source.members();
    // The members of a remote cluster are known only while somebody listens.
    const listening = source.state.onChange(() => undefined);
    try {
      const hasAnswered = () =>
        source.state.value.rows.map(({ status, failure }) => Boolean(status ?? failure));
      if (hasAnswered().includes(false)) {
        const asked = source.refresh();
        await waitAtMost(asked, HUNG_MS);
        if (!hasAnswered().includes(true)) await waitAtMost(asked, client.limitMs(LIMIT_MS));
      }
      const at = Date.now();
      const state = source.state.value;
      const clusterId = state.rows.find(({ failure }) => !failure)?.status?.clusterId ?? null;
      const findings = await scrapeMembers(state, this.#source.addresses(), (address) =>
        fetchScrape(address, client.reach, client.limitMs(LIMIT_MS), this.#ended.signal),
      );
      const members = findings.map((finding) => this.#withEarlier(finding));
      this.#kept = new Map(members.map((member) => [member.memberId, this.#toKeep(member)]));
      this.#round.value = { at, clusterId, members };
      return this.#round.value;
    } finally {
      void listening.dispose();
    }
  }

  #withEarlier(finding: Finding): MemberMetrics {
    const { memberId, name, endpoint } = finding;
    if ('problem' in finding)
      return { memberId, name, endpoint, latest: null, earlier: [], problem: finding.problem };
    const latest = finding.scrape;
    const earlier = (this.#kept.get(memberId) ?? []).filter(
      (each) =>
        each.at < latest.at && latest.at - each.at <= ELECTION_LIMIT.withinMs && !hasRestarted(each, latest),
    );
    return { memberId, name, endpoint, latest, earlier, problem: null };
  }

  #toKeep({ memberId, latest, earlier }: MemberMetrics): readonly Scrape[] {
    if (!latest) return this.#kept.get(memberId) ?? [];
    return latest.at - (earlier.at(-1)?.at ?? 0) >= KEEP_EVERY_MS ? [...earlier, latest] : earlier;
  }
}
