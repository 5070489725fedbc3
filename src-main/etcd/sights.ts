import { isDeepStrictEqual } from 'node:util';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { type Live, LiveValue } from '../base/live';
import type { ResponseHeader } from './gen/header_pb';
import type { StatusResponse } from './gen/maintenance_pb';
import { hexId } from './ids';

/** Endpoints of one cluster, out of several that are behind one connection. */
export interface ClusterGroup {
  /** Hex. Two single etcds with default flags have the same one. */
  readonly clusterId: string;
  readonly endpoints: readonly string[];
}

/** The last status of an endpoint. */
interface Sight {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  /** 0 for none, or when it is not known. */
  readonly leader: bigint;
  readonly term: bigint;
  readonly revision: bigint;
  /** Null when the member hides its status. */
  readonly status: Pick<StatusResponse, 'raftIndex' | 'version'> | null;
  /** Calls sent later have a higher `order`. */
  readonly order: number;
}

/** So many steps back in a row, between two endpoints of one member ID, prove two members: a restart makes only one. Another version counts as a step. */
const PROOF = 2;
/** Two jumps of one endpoint within this time prove two clusters. Restarts behind a proxy are further apart. Milliseconds. */
const JUMPS_WITHIN_MS = 15_000;

/**
 * The last status of each endpoint of a connection, and whether they are all of one cluster.
 *
 * Endpoints lead to different clusters when their cluster IDs differ. Two etcds that were started with default flags
 * have the same IDs; then their Raft term or index goes back from one endpoint to the other, or their version differs, again and again. Other members of
 * one cluster ID are different clusters once `split` says so.
 *
 * One endpoint is _mixed_ when it leads to several clusters, as through a load balancer. Its answers then _jump_: they change their
 * cluster ID or step back, although no connection was lost.
 */
export class Sights {
  readonly #clusters = new LiveValue<readonly ClusterGroup[] | null>(null);
  readonly #nextOrder: () => number;
  #endpoints: readonly string[] = [];
  #sights: ReadonlyMap<string, Sight> = new Map();
  /** Steps back in a row, by the two endpoints in their order. One answer of the first counts for one step. */
  #steps = new Map<string, { readonly count: number; readonly order: number }>();
  /** Pairs that are proved to be two members. */
  #apart: readonly (readonly [string, string])[] = [];
  /** After `split`: the side of each endpoint, named by the leader that it had then. */
  readonly #sides = new Map<string, bigint>();
  /** The endpoints that have lost a connection since their last status. */
  readonly #interrupted = new Set<string>();
  /** When each endpoint last jumped, by the monotonic clock. */
  readonly #jumpedAt = new Map<string, number>();
  /** The two cluster IDs of each mixed endpoint. */
  readonly #mixed = new Map<string, readonly bigint[]>();
  readonly #doubts = new Listeners();

  /** `nextOrder` numbers calls and answers in the order in which they happen. */
  constructor(nextOrder: () => number) {
    this.#nextOrder = nextOrder;
  }

  /** The clusters behind the endpoints; null as long as there is no sign of more than one. */
  get clusters(): Live<readonly ClusterGroup[] | null> {
    return this.#clusters;
  }

  /** Whether two endpoints answer with the same member ID: two addresses of one member, or two clusters. */
  get hasTwins(): boolean {
    const ids = [...this.#sights.values()].map(({ clusterId, memberId }) => `${clusterId} ${memberId}`);
    return new Set(ids).size < ids.length;
  }

  /** Whether a single endpoint leads to several clusters. */
  get isMixed(): boolean {
    return this.#mixed.size > 0;
  }

  /** Calls `listener` at an endpoint's first jump, and when the next proves nothing. Confirming it takes a new status from each connection. */
  onDoubt(listener: () => void): Disposable {
    return this.#doubts.add(listener);
  }

  /** A connection to the endpoint was lost, so another process may answer next. */
  interrupt(endpoint: string): void {
    this.#interrupted.add(endpoint);
    this.#jumpedAt.delete(endpoint);
    if (this.#mixed.delete(endpoint)) this.#judge();
  }

  /** From now on, only these endpoints count. */
  keep(endpoints: readonly string[]): void {
    this.#endpoints = endpoints;
    this.#sights = new Map([...this.#sights].filter(([endpoint]) => endpoints.includes(endpoint)));
    this.#apart = this.#apart.filter((pair) => pair.every((endpoint) => endpoints.includes(endpoint)));
    this.#steps.clear();
    for (const known of [this.#sides, this.#interrupted, this.#jumpedAt, this.#mixed])
      for (const endpoint of known.keys()) if (!endpoints.includes(endpoint)) known.delete(endpoint);
    this.#judge();
  }

  /** Notes the answer to a Status call that was sent at `order`. Of a member that hides its status, only a header is known. */
  note(endpoint: string, order: number, header: ResponseHeader, answer: StatusResponse | null): void {
    if (!this.#endpoints.includes(endpoint)) return;
    const { clusterId, memberId, raftTerm: term, revision } = header;
    const last = this.#sights.get(endpoint);
    const leader = answer?.leader ?? (last?.memberId === memberId && last.term === term ? last.leader : 0n);
    const status = answer && { raftIndex: answer.raftIndex, version: answer.version };
    const sight: Sight = { clusterId, memberId, leader, term, revision, status, order: this.#nextOrder() };
    for (const [other, before] of this.#sights) {
      if (other !== endpoint && isSameMember(before, sight) && order > before.order)
        this.#compare(other, before, endpoint, sight);
    }
    if (!this.#interrupted.delete(endpoint)) this.#lookForJump(endpoint, order, sight);
    this.#sights = new Map([...this.#sights, [endpoint, sight]]);
    this.#takeSide(endpoint, sight);
    this.#judge();
  }

  /** The leaders that these two endpoints name are proved to have a quorum each. */
  split(some: string, other: string): void {
    const leaders = [some, other].map((endpoint) => this.#sights.get(endpoint)?.leader ?? 0n);
    if (leaders.includes(0n)) return;
    for (const [endpoint, { leader }] of this.#sights)
      if (leaders.includes(leader)) this.#sides.set(endpoint, leader);
    this.#judge();
  }

  /** Whether all other endpoints report this cluster ID too. */
  hasMoved(endpoint: string, clusterId: bigint): boolean {
    const others = [...this.#sights].filter(([other]) => other !== endpoint);
    return this.#endpoints.includes(endpoint) && others.every(([, sight]) => sight.clusterId === clusterId);
  }

  /** An endpoint is on the side of those that follow the same leader in the same term, or else on its own. */
  #takeSide(endpoint: string, { leader, term }: Sight): void {
    if (leader === 0n || this.#sides.size === 0) return;
    if (!this.#sides.has(endpoint)) this.#sides.set(endpoint, leader);
    for (const [other, side] of this.#sides) {
      const its = this.#sights.get(other);
      if (its?.leader === leader && its.term === term) this.#sides.set(endpoint, side);
    }
  }

  #lookForJump(endpoint: string, order: number, sight: Sight): void {
    const before = this.#sights.get(endpoint);
    if (!before || this.#mixed.has(endpoint)) return;
    const isTwin = isSameMember(before, sight) && stepsBack(before, sight);
    if (before.clusterId === sight.clusterId && !isTwin) return;
    const now = performance.now();
    const isFirst = now - (this.#jumpedAt.get(endpoint) ?? -Infinity) > JUMPS_WITHIN_MS;
    // Overlapping calls may be answered in any order. They cannot confirm an earlier jump, so ask again.
    if (isTwin && order < before.order) {
      if (!isFirst) this.#doubts.tell();
      return;
    }
    this.#jumpedAt.set(endpoint, now);
    if (isFirst) this.#doubts.tell();
    else this.#mixed.set(endpoint, [before.clusterId, sight.clusterId]);
  }

  /** `sight` was asked for after `before` was known. */
  #compare(other: string, before: Sight, endpoint: string, sight: Sight): void {
    const pair = `${other} ${endpoint}`;
    const last = this.#steps.get(pair);
    if (last?.order === before.order) return;
    const count = stepsBack(before, sight) ? (last?.count ?? 0) + 1 : 0;
    this.#steps.set(pair, { count, order: before.order });
    if (count >= PROOF && !this.#areApart(other, endpoint)) this.#apart = [...this.#apart, [other, endpoint]];
  }

  #areApart(some: string, other: string): boolean {
    return this.#apart.some((pair) => pair.includes(some) && pair.includes(other));
  }

  /** Whether two endpoints are proved to be two members of one ID, which both still tell. */
  #areTwins(some: string, other: string): boolean {
    const [one, two] = [this.#sights.get(some), this.#sights.get(other)];
    return one !== undefined && two !== undefined && isSameMember(one, two) && this.#areApart(some, other);
  }

  #judge(): void {
    if (new Set(this.#sides.values()).size < 2) this.#sides.clear();
    const groups: { readonly first: Sight; readonly clusterId: string; readonly endpoints: string[] }[] = [];
    for (const endpoint of this.#endpoints) {
      const sight = this.#sights.get(endpoint);
      const isOnNoSide = this.#sides.size > 0 && !this.#sides.has(endpoint);
      if (!sight || isOnNoSide || this.#mixed.has(endpoint)) continue;
      const own = groups.find(
        ({ first, endpoints }) =>
          first.clusterId === sight.clusterId &&
          !endpoints.some(
            (each) => this.#areTwins(each, endpoint) || this.#sides.get(each) !== this.#sides.get(endpoint),
          ),
      );
      if (own) own.endpoints.push(endpoint);
      else groups.push({ first: sight, clusterId: hexId(sight.clusterId), endpoints: [endpoint] });
    }
    const all = groups.map(({ clusterId, endpoints }) => ({ clusterId, endpoints }));
    for (const [endpoint, ids] of this.#mixed)
      all.push(...ids.map((id) => ({ clusterId: hexId(id), endpoints: [endpoint] })));
    const clusters = all.length < 2 ? null : all;
    if (!isDeepStrictEqual(clusters, this.#clusters.value)) this.#clusters.value = clusters;
  }
}

function isSameMember(some: Sight, other: Sight): boolean {
  return some.clusterId === other.clusterId && some.memberId === other.memberId;
}

/** Whether one process cannot have answered with `sight` after `before`. */
function stepsBack(before: Sight, sight: Sight): boolean {
  if (sight.term < before.term) return true;
  const [old, now] = [before.status, sight.status];
  if (!old || !now) return sight.revision < before.revision;
  return now.version !== old.version || (sight.term === before.term && now.raftIndex < old.raftIndex);
}
