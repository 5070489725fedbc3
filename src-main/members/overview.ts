import { isDeepStrictEqual } from 'node:util';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ClustersState } from '@shared/contract/local';
import type { Glance, Overview } from '@shared/contract/members';
import { glanceOf } from '@shared/health/glance';
import { healthOf } from '@shared/health/health';
import { errorText, isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue, pause, waitAtMost } from '../base/live';
import type { Log } from '../base/log';
import type { MemberSampler, MembersSource, RemoteMembersSource } from './source';

/** The time between two questions to a remote cluster, and to one that does not answer. Milliseconds. */
const [EVERY_MS, OUT_OF_REACH_MS] = [10_000, 30_000];
/** The connections start this far apart, so that their handshakes and sign-ins do not come at once. Milliseconds. */
const APART_MS = 50;
/** The first glance waits this long for an endpoint that hangs. Milliseconds. */
const FIRST_WITHIN_MS = 2000;
/** How often the findings are published. Milliseconds. */
const PUBLISH_MS = 500;

export interface OverviewSources {
  readonly remotes: {
    readonly state: Live<{ readonly connections: readonly { readonly id: string }[] }>;
    members(id: string): RemoteMembersSource;
  };
  readonly clusters: { readonly state: Live<ClustersState> };
  readonly connections: { members(connection: ConnectionRef): MembersSource };
  readonly log: Log;
}

/** All connections at a glance, until it is disposed of. Local clusters are observed anyway, and cost no further calls. */
export class ConnectionsOverview implements Disposable {
  readonly state = new LiveValue<Overview>([]);
  readonly #followed = new Map<string, AbortController>();
  readonly #glances = new Map<string, Glance | null>();
  readonly #timer = setInterval(() => this.#update(), PUBLISH_MS);

  constructor(private readonly sources: OverviewSources) {
    this.#update();
  }

  dispose(): void {
    clearInterval(this.#timer);
    for (const following of this.#followed.values()) following.abort();
  }

  #update(): void {
    const { remotes, clusters, connections } = this.sources;
    const ids = remotes.state.value.connections.map(({ id }) => id);
    this.#followOnly(ids);
    const local = clusters.state.value.clusters.map((cluster) => {
      const connection = { kind: 'local', cluster: cluster.id } as const;
      const state = connections.members(connection).state.value;
      return { connection, glance: glanceOf({ ...state, health: healthOf(state, { cluster }) }, true) };
    });
    const remote = ids.flatMap((id) => {
      const glance = this.#glances.get(id);
      return glance === undefined ? [] : { connection: { kind: 'remote', id } as const, glance };
    });
    const overview = [...local, ...remote];
    if (!isDeepStrictEqual(overview, this.state.value)) this.state.value = overview;
  }

  #followOnly(ids: readonly string[]): void {
    for (const [id, following] of this.#followed) if (!ids.includes(id)) following.abort();
    for (const [turn, id] of ids.filter((each) => !this.#followed.has(each)).entries()) {
      const following = new AbortController();
      this.#followed.set(id, following);
      this.#follow(id, turn * APART_MS, following.signal).catch((error: unknown) =>
        this.sources.log.warn('a connection could not be summed up', { reason: errorText(error) }),
      );
    }
  }

  async #follow(id: string, delayMs: number, signal: AbortSignal): Promise<void> {
    let sampler: MemberSampler | undefined;
    signal.addEventListener('abort', () => void sampler?.dispose());
    await pause(delayMs, signal);
    while (!signal.aborted) {
      try {
        sampler ??= this.sources.remotes.members(id).sampler();
        await this.#sample(id, sampler);
      } catch (error) {
        if (!isFailure(error)) throw error;
        this.#glances.set(id, null);
      }
      await pause(this.#glances.get(id)?.outage === null ? EVERY_MS : OUT_OF_REACH_MS, signal);
    }
  }

  async #sample(id: string, sampler: MemberSampler): Promise<void> {
    const note = () => {
      const { state } = sampler;
      this.#glances.set(id, glanceOf({ ...state, health: healthOf(state) }, false));
    };
    const asked = sampler.ask();
    if (!this.#glances.has(id)) {
      await waitAtMost(asked, FIRST_WITHIN_MS);
      note();
    }
    await asked;
    note();
  }
}
