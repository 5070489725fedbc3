import { isDeepStrictEqual } from 'node:util';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { type Live, LiveValue } from '../base/live';
import type { ResponseHeader } from './gen/header_pb';
import type { StatusResponse } from './gen/maintenance_pb';
import { hexId } from './ids';
import { Twins } from './twins';

/** The endpoints that lead to one cluster, when a connection's endpoints lead to several. */
export interface ClusterGroup {
  /** Hex. Two single etcds with default flags have the same one. */
  readonly clusterId: string;
  readonly endpoints: readonly string[];
}

/** The last status of an endpoint. */
interface SeenStatus {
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

/**
 * This many regressions in a row between two endpoints with one member ID prove that they are two members; a restart
 * causes only one. A different version counts as a regression.
 */
const PROOF = 2;
/** Two jumps of one endpoint within this time prove two clusters. Restarts behind a proxy are further apart. Milliseconds. */
const JUMPS_WITHIN_MS = 15_000;

/**
 * Detects that the endpoints of a connection lead to different clusters, from the last status of each.
 *
 * Usually their cluster IDs differ. Two etcds with default flags have the same IDs; they are told apart when the Raft
 * term or index repeatedly goes back, or the version changes, from one endpoint to the other. Different members with
 * one cluster ID count as different clusters only after `split`.
 *
 * An endpoint is _mixed_ when it alone leads to several clusters, as through a load balancer. Its answers then _jump_:
 * the cluster ID changes or the state goes back, although no connection was lost.
 */
export class ClusterIdentity {
  readonly #clusters = new LiveValue<readonly ClusterGroup[] | null>(null);
  readonly #spares = new LiveValue<readonly string[]>([]);
  readonly #nextOrder: () => number;
  #endpoints: readonly string[] = [];
  #statuses: ReadonlyMap<string, SeenStatus> = new Map();
  /** Regressions in a row, by ordered pair of endpoints. Each answer of the first endpoint counts once. */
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
  readonly #twins = new Twins();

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
    const ids = [...this.#statuses.values()].map(({ clusterId, memberId }) => `${clusterId} ${memberId}`);
    return new Set(ids).size < ids.length;
  }

  /**
   * Whether an endpoint must not be used: another one reported the same member ID before it, and they are not known to be one
   * member. A gRPC proxy can answer without an ID.
   */
  isSpare(endpoint: string): boolean {
    const seen = this.#statuses.get(endpoint);
    if (!seen || seen.memberId === 0n) return false;
    const [first = endpoint] = [...this.#statuses].find(([, other]) => isSameMember(other, seen)) ?? [];
    return first !== endpoint && !this.#twins.areOne(first, endpoint);
  }

  /** The endpoints for which `isSpare` holds. */
  get spares(): Live<readonly string[]> {
    return this.#spares;
  }

  /** Whether a single endpoint leads to several clusters. */
  get isMixed(): boolean {
    return this.#mixed.size > 0;
  }

  /**
   * Calls `listener` when a jump needs confirming: at an endpoint's first jump, and when the next is inconclusive. The
   * listener should get a new status from each connection.
   */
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
    this.#statuses = new Map([...this.#statuses].filter(([endpoint]) => endpoints.includes(endpoint)));
    this.#apart = this.#apart.filter((pair) => pair.every((endpoint) => endpoints.includes(endpoint)));
    this.#steps.clear();
    if (this.#statuses.size < 2) this.#twins.clear();
    for (const known of [this.#sides, this.#interrupted, this.#jumpedAt, this.#mixed])
      for (const endpoint of known.keys()) if (!endpoints.includes(endpoint)) known.delete(endpoint);
    this.#judge();
  }

  /**
   * Notes the answer to a Status call that was sent at `order`. `answer` is null for a member that hides its status.
   */
  note(endpoint: string, order: number, header: ResponseHeader, answer: StatusResponse | null): void {
    if (!this.#endpoints.includes(endpoint)) return;
    const { clusterId, memberId, raftTerm: term, revision } = header;
    const last = this.#statuses.get(endpoint);
    const leader = answer?.leader ?? (last?.memberId === memberId && last.term === term ? last.leader : 0n);
    const status = answer && { raftIndex: answer.raftIndex, version: answer.version };
    const seen: SeenStatus = {
      clusterId,
      memberId,
      leader,
      term,
      revision,
      status,
      order: this.#nextOrder(),
    };
    for (const [other, before] of this.#statuses) {
      if (other !== endpoint && isSameMember(before, seen) && order > before.order)
        this.#compare(other, before, endpoint, seen);
    }
    if (!this.#interrupted.delete(endpoint)) this.#lookForJump(endpoint, order, seen);
    this.#statuses = new Map([...this.#statuses, [endpoint, seen]]);
    this.#takeSide(endpoint, seen);
    this.#judge();
  }

  /** Records a split brain: the leaders that these two endpoints name each have a quorum. */
  split(some: string, other: string): void {
    const leaders = [some, other].map((endpoint) => this.#statuses.get(endpoint)?.leader ?? 0n);
    if (leaders.includes(0n)) return;
    for (const [endpoint, { leader }] of this.#statuses)
      if (leaders.includes(leader)) this.#sides.set(endpoint, leader);
    this.#judge();
  }

  /** Whether all other endpoints report this cluster ID too. */
  hasMoved(endpoint: string, clusterId: bigint): boolean {
    const others = [...this.#statuses].filter(([other]) => other !== endpoint);
    return this.#endpoints.includes(endpoint) && others.every(([, seen]) => seen.clusterId === clusterId);
  }

  /** An endpoint is on the side of those that follow the same leader in the same term, or else on its own. */
  #takeSide(endpoint: string, { leader, term }: SeenStatus): void {
    if (leader === 0n || this.#sides.size === 0) return;
    if (!this.#sides.has(endpoint)) this.#sides.set(endpoint, leader);
    for (const [other, side] of this.#sides) {
      const its = this.#statuses.get(other);
      if (its?.leader === leader && its.term === term) this.#sides.set(endpoint, side);
    }
  }

  #lookForJump(endpoint: string, order: number, seen: SeenStatus): void {
    const before = this.#statuses.get(endpoint);
    if (!before || this.#mixed.has(endpoint)) return;
    const isTwin = isSameMember(before, seen) && stepsBack(before, seen);
    if (before.clusterId === seen.clusterId && !isTwin) return;
    const now = performance.now();
    const isFirst = now - (this.#jumpedAt.get(endpoint) ?? -Infinity) > JUMPS_WITHIN_MS;
    // Overlapping calls may be answered in any order. They cannot confirm an earlier jump, so ask again.
    if (isTwin && order < before.order) {
      if (!isFirst) this.#doubts.emit();
      return;
    }
    this.#jumpedAt.set(endpoint, now);
    if (isFirst) this.#doubts.emit();
    else this.#mixed.set(endpoint, [before.clusterId, seen.clusterId]);
  }

  /** The call for `seen` was sent after `before` had arrived. */
  #compare(other: string, before: SeenStatus, endpoint: string, seen: SeenStatus): void {
    const pair = `${other} ${endpoint}`;
    const last = this.#steps.get(pair);
    if (last?.order === before.order) return;
    const isBack = stepsBack(before, seen);
    if (isBack || seen.revision < before.revision) this.#twins.disagreed(other, endpoint);
    else this.#twins.agreed(other, before.revision, endpoint, seen.revision);
    const count = isBack ? (last?.count ?? 0) + 1 : 0;
    this.#steps.set(pair, { count, order: before.order });
    if (count >= PROOF && !this.#areApart(other, endpoint)) this.#apart = [...this.#apart, [other, endpoint]];
  }

  #areApart(some: string, other: string): boolean {
    return this.#apart.some((pair) => pair.includes(some) && pair.includes(other));
  }

  /** Whether two endpoints report the same member ID but are proven to be different members. */
  #areTwins(some: string, other: string): boolean {
    const [one, two] = [this.#statuses.get(some), this.#statuses.get(other)];
    return one !== undefined && two !== undefined && isSameMember(one, two) && this.#areApart(some, other);
  }

  #judge(): void {
    if (new Set(this.#sides.values()).size < 2) this.#sides.clear();
    const groups: { readonly first: SeenStatus; readonly clusterId: string; readonly endpoints: string[] }[] =
      [];
    for (const endpoint of this.#endpoints) {
      const seen = this.#statuses.get(endpoint);
      const isOnNoSide = this.#sides.size > 0 && !this.#sides.has(endpoint);
      if (!seen || isOnNoSide || this.#mixed.has(endpoint)) continue;
      const own = groups.find(
        ({ first, endpoints }) =>
          first.clusterId === seen.clusterId &&
          !endpoints.some(
            (each) => this.#areTwins(each, endpoint) || this.#sides.get(each) !== this.#sides.get(endpoint),
          ),
      );
      if (own) own.endpoints.push(endpoint);
      else groups.push({ first: seen, clusterId: hexId(seen.clusterId), endpoints: [endpoint] });
    }
    const all = groups.map(({ clusterId, endpoints }) => ({ clusterId, endpoints }));
    for (const [endpoint, ids] of this.#mixed)
      all.push(...ids.map((id) => ({ clusterId: hexId(id), endpoints: [endpoint] })));
    const clusters = all.length < 2 ? null : all;
    if (!isDeepStrictEqual(clusters, this.#clusters.value)) this.#clusters.value = clusters;
    const spares = this.#endpoints.filter((endpoint) => this.isSpare(endpoint));
    if (!isDeepStrictEqual(spares, this.#spares.value)) this.#spares.value = spares;
  }
}

function isSameMember(some: SeenStatus, other: SeenStatus): boolean {
  return some.clusterId === other.clusterId && some.memberId === other.memberId;
}

/**
 * Whether `seen` is behind `before` or has another version, so that one process cannot have sent both in this order.
 */
function stepsBack(before: SeenStatus, seen: SeenStatus): boolean {
  if (seen.term < before.term) return true;
  const [old, now] = [before.status, seen.status];
  if (!old || !now) return seen.revision < before.revision;
  return now.version !== old.version || (seen.term === before.term && now.raftIndex < old.raftIndex);
}
