import type { DescMethod, Message } from '@bufbuild/protobuf';
import { isMessage } from '@bufbuild/protobuf';
import { BytesValueSchema } from '@bufbuild/protobuf/wkt';
import { MAX_PATH } from '@shared/contract/keys';
import type { Disposable } from '../../base/lifecycle';
import { Listeners } from '../../base/listeners';
import type { Live } from '../../base/live';
import { Fields } from '../fields';
import { type ResponseHeader, ResponseHeaderSchema } from '../gen/header_pb';
import { KV, RangeRequestSchema } from '../gen/kv_pb';
import { StatusResponseSchema } from '../gen/maintenance_pb';
import type { KeyValue } from '../gen/mvcc_pb';
import type { ExpectedCluster } from '../expected-cluster';
import { RevisionTimes } from '../revision-times';
import { rpcPath } from '../rpcs';
import { type ClusterGroup, ClusterIdentity } from '../cluster-identity';
import { decoded } from './answer';
import { Continuity } from './continuity';
import { ReadValues } from './read-values';

/**
 * The cluster was at revision `from` and now answers at `to`: it went back to an earlier state, or another cluster
 * answers at the same addresses. A cluster that went back may already have passed `from` again.
 */
export interface WentBack {
  readonly kind: 'earlier' | 'other-cluster';
  readonly from: bigint;
  readonly to: bigint;
}

/** What was known when a call was sent. */
export interface Asked {
  readonly order: number;
  readonly history: number;
  readonly proven: bigint;
}

/** A change of a key at a revision. A cluster that lacks it has another history. */
export interface Landmark {
  readonly kind: 'put' | 'delete';
  readonly key: Uint8Array;
  readonly modRevision: bigint;
  /** What was put, if that is known and short: a steady writer puts the same key at the same revisions in both histories. */
  readonly value?: Uint8Array | undefined;
}

/** Even a narrow link brings such a value in time. Bytes. */
const MAX_VALUE_LENGTH = 4096;

/** The revision that an endpoint last reported, not yet confirmed by a linearizable answer or a watch. */
interface Claim {
  readonly memberId: bigint;
  readonly revision: bigint;
  /** Calls sent later have a higher `order`. */
  readonly order: number;
}

/**
 * Tracks which cluster a connection's endpoints lead to, and which history that cluster has, from the header of every
 * answer.
 *
 * A linearizable answer is never older than the revision that was proven when its call was sent. An older one comes
 * from another history, as after a snapshot restore. So does an answer with another cluster ID, as when a port is
 * forwarded to another cluster; but if another endpoint still leads to the first cluster, they are different clusters.
 *
 * Linearizable answers and watches prove a revision. A Status only claims one, until the endpoint reports another or a
 * linearizable answer is below it.
 */
export class Lineage {
  /** When the present history reached each revision. */
  readonly times = new RevisionTimes();
  /** Whether the endpoints lead to more than one cluster. */
  readonly clusterIdentity = new ClusterIdentity(() => ++this.#order);
  /** Since when each endpoint has answered, on any of the connection's channels. */
  readonly continuity = new Continuity();
  readonly #wentBack = new Listeners<[WentBack]>();
  readonly #moved = new Listeners();
  #order = 0;
  #history = 0;
  #epoch = 0;
  #clusterId = 0n;
  #proven = 0n;
  /** They outlast `restart`, because the same cluster ID at other endpoints may be a restored one. */
  readonly #landmarks = new Map<Landmark['kind'], Landmark>();
  readonly #values = new ReadValues();
  /** The endpoints that have brought keys or events of the present history. */
  readonly #sources = new Set<string>();
  /** What was known before `restart`, until an answer shows whether it still holds. `isLeft` when it is known not to. */
  #former: { readonly clusterId: bigint; readonly proven: bigint; readonly isLeft: boolean } | null = null;
  #claims: ReadonlyMap<string, Claim> = new Map();
  /**
   * Revisions that endpoints claimed and that proved wrong. An endpoint is trusted again when it claims a lower one.
   */
  readonly #refuted = new Map<string, bigint>();

  /** The clusters behind the endpoints; null as long as there is no sign of more than one. */
  get clusters(): Live<readonly ClusterGroup[] | null> {
    return this.clusterIdentity.clusters;
  }

  /** The newest revision that the cluster has reached as far as is known; 0 before the first answer. */
  get newest(): bigint {
    return [...this.#claims.values()].reduce(
      (max, { revision }) => (revision > max ? revision : max),
      this.#proven,
    );
  }

  /** The ID of the cluster that answers; 0 before the first answer. */
  get clusterId(): bigint {
    return this.#clusterId;
  }

  /** How often the cluster has turned out to have another history. Its ID may stay the same. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Binds later calls to the cluster and history that answer now; to none before the first answer. */
  get present(): ExpectedCluster {
    return this.#clusterId === 0n ? {} : { clusterId: this.#clusterId, epoch: this.#epoch };
  }

  /** Whether the cluster or history that answers is known to differ from the expected one. */
  hasLeft({ clusterId = 0n, epoch = this.#epoch }: ExpectedCluster): boolean {
    return this.isOther(clusterId) || epoch !== this.#epoch;
  }

  /** The newest put and the newest deletion that were seen in the present history. */
  get landmarks(): readonly Landmark[] {
    return [...this.#landmarks.values()];
  }

  /** Whether this ID is known to differ from that of the cluster that answers. 0 means no ID. */
  isOther(clusterId: bigint): boolean {
    return clusterId !== 0n && this.#clusterId !== 0n && clusterId !== this.#clusterId;
  }

  /** Calls `listener` when the cluster turns out to have another history. */
  onWentBack(listener: (told: WentBack) => void): Disposable {
    return this.#wentBack.add(listener);
  }

  /** Calls `listener` after each change of `newest`, which falls when a claim was not true. */
  onMoved(listener: () => void): Disposable {
    return this.#moved.add(listener);
  }

  /** From now on, only these endpoints count. */
  keep(endpoints: readonly string[]): void {
    this.#claim([...this.#claims].filter(([endpoint]) => endpoints.includes(endpoint)));
    this.clusterIdentity.keep(endpoints);
  }

  /** Forgets everything, because the new endpoints may belong to another cluster. */
  restart(endpoints: readonly string[]): void {
    const isLeft = this.#leavesSource(endpoints);
    if (isLeft || (this.#clusterId !== 0n && !this.#former))
      this.#former = { clusterId: this.#clusterId, proven: this.#proven, ...this.#former, isLeft };
    this.#history++;
    this.#clusterId = 0n;
    this.#proven = 0n;
    this.times.clear();
    this.#refuted.clear();
    this.keep([]);
    this.keep(endpoints);
  }

  /** Whether these endpoints leave out a cluster that was read from. Neither its ID nor its revision has to differ. */
  #leavesSource(kept: readonly string[]): boolean {
    return (this.clusters.value ?? [])
      .filter(({ endpoints }) => !endpoints.some((endpoint) => kept.includes(endpoint)))
      .some(({ endpoints }) => endpoints.some((endpoint) => this.#sources.has(endpoint)));
  }

  /** Call this when a call is sent, and `heard` with the result when it is answered. */
  ask(): Asked {
    return { order: ++this.#order, history: this.#history, proven: this.#proven };
  }

  heard(endpoint: string, asked: Asked, method: DescMethod, request: Message, answer: Message): void {
    const header = headerOf(answer);
    if (!header) return;
    this.continuity.answered(endpoint);
    if (isMessage(answer, StatusResponseSchema))
      this.clusterIdentity.note(endpoint, asked.order, header, answer);
    if (asked.history !== this.#history) return;
    const { clusterId, revision } = header;
    const isOther = this.isOther(clusterId);
    const isProof = isLinearizable(method, request);
    if (
      isOther
        ? isProof || this.clusterIdentity.hasMoved(endpoint, clusterId)
        : isProof && revision < asked.proven
    ) {
      this.#goBack(clusterId, revision);
      return;
    }
    if (isOther) return;
    if (this.#clusterId === 0n) this.#clusterId = clusterId;
    if (!isProof) this.#claimed(endpoint, asked, header);
    else {
      this.#sources.add(endpoint);
      this.reached(revision);
      this.#refute(asked, revision);
    }
    this.times.note(this.newest);
    this.#compareWithFormer(header, isProof);
  }

  /** A watch outlives a change of the endpoints, and must not go on in another cluster as if nothing had happened. */
  #compareWithFormer({ clusterId, revision: to }: ResponseHeader, isProof: boolean): void {
    if (!this.#former || to <= 0n) return;
    const isOther = this.#former.isLeft || this.#former.clusterId !== clusterId;
    const from = this.#former.proven;
    if (!isOther && !isProof) return;
    this.#former = null;
    if (!isOther && to >= from) return;
    this.#landmarks.clear();
    this.#values.clear();
    this.#sources.clear();
    this.#epoch++;
    this.#wentBack.emit({ kind: isOther ? 'other-cluster' : 'earlier', from, to });
  }

  /** Whether a watch may accept a response with this header. False when the response comes from another cluster. */
  accepts(endpoint: string, header: Pick<ResponseHeader, 'clusterId' | 'revision'>): boolean {
    const { clusterId, revision } = header;
    const isOwn = !this.isOther(clusterId);
    if (isOwn) this.#sources.add(endpoint);
    else if (this.clusterIdentity.hasMoved(endpoint, clusterId)) this.#goBack(clusterId, revision);
    return isOwn;
  }

  /** The cluster has reached a revision, which an event or an answer proves. */
  reached(revision: bigint): void {
    if (revision <= this.#proven) return;
    const before = this.newest;
    this.#proven = revision;
    if (this.newest !== before) this.#moved.emit();
  }

  /** Notes a change that a listing or a watch has brought. */
  saw({ history }: Asked, { kind, key, modRevision, value }: Landmark): void {
    if (history !== this.#history || modRevision > this.#proven || key.length > MAX_PATH) return;
    if (modRevision <= (this.#landmarks.get(kind)?.modRevision ?? 0n)) return;
    const kept =
      kind === 'put' && value && value.length <= MAX_VALUE_LENGTH ? new Uint8Array(value) : undefined;
    this.#landmarks.set(kind, { kind, key: new Uint8Array(key), modRevision, value: kept });
  }

  /** Notes the current value of a key. Two values at the same mod revision reveal another history. */
  read(asked: Asked, kv: KeyValue, header: ResponseHeader): void {
    if (asked.history !== this.#history || this.isOther(header.clusterId)) return;
    const modRevision = this.#values.note(kv, header.revision);
    if (modRevision !== null) this.lacks(asked, { modRevision }, header);
  }

  /** The answer with this header shows that the cluster lacks a landmark. */
  lacks(
    { history }: Asked,
    { modRevision }: Pick<Landmark, 'modRevision'>,
    { clusterId, revision }: ResponseHeader,
  ): void {
    if (history !== this.#history || this.isOther(clusterId)) return;
    this.#former = null;
    this.#goBack(clusterId, revision, modRevision);
  }

  #goBack(clusterId: bigint, to: bigint, from = this.#proven): void {
    const kind = this.isOther(clusterId) ? 'other-cluster' : 'earlier';
    this.#history++;
    this.#epoch++;
    this.#clusterId = clusterId;
    this.#proven = to;
    this.#landmarks.clear();
    this.#values.clear();
    this.#sources.clear();
    this.times.clear();
    this.#refuted.clear();
    this.#claim([]);
    this.#wentBack.emit({ kind, from, to });
  }

  /** Records the revision that an endpoint reports. Answers without a revision have 0. */
  #claimed(endpoint: string, { order }: Asked, { memberId, revision }: ResponseHeader): void {
    if (revision <= 0n) return;
    const last = this.#claims.get(endpoint);
    // Behind a proxy the members answer in turn, and one that lags must not lower what another has reported.
    if (last && revision < last.revision && (order < last.order || memberId !== last.memberId)) return;
    const refuted = this.#refuted.get(endpoint) ?? 0n;
    if (refuted > this.#proven && revision >= refuted) return;
    this.#refuted.delete(endpoint);
    this.#claim([...this.#claims, [endpoint, { memberId, revision, order: ++this.#order }]]);
  }

  /** A linearizable answer is at least as new as all that was true when its call was sent. */
  #refute(asked: Asked, revision: bigint): void {
    const isRefuted = (claim: Claim) => claim.order < asked.order && claim.revision > revision;
    const claims = [...this.#claims];
    for (const [endpoint, claim] of claims) if (isRefuted(claim)) this.#refuted.set(endpoint, claim.revision);
    this.#claim(claims.filter(([, claim]) => !isRefuted(claim)));
  }

  #claim(claims: Iterable<readonly [string, Claim]>): void {
    const before = this.newest;
    this.#claims = new Map(claims);
    if (this.newest !== before) this.#moved.emit();
  }
}

/** Linearizable calls: their answer is at least as new as every answer that arrived before they were sent. */
const linearizable: ReadonlySet<string> = new Set(
  [KV.method.range, KV.method.put, KV.method.deleteRange, KV.method.txn].map(rpcPath),
);

function isLinearizable(method: DescMethod, request: Message): boolean {
  if (isMessage(request, RangeRequestSchema) && request.serializable) return false;
  return linearizable.has(rpcPath(method));
}

/** The field of the header in every answer of etcd. */
const HEADER = 1;

function headerOf(answer: Message): ResponseHeader | null {
  if (isMessage(answer, BytesValueSchema)) return rawHeader(answer.value);
  const { header } = answer as { readonly header?: Message };
  return header !== undefined && isMessage(header, ResponseHeaderSchema) ? header : null;
}

/** The header of an answer that was checked but not decoded. */
function rawHeader(bytes: Uint8Array): ResponseHeader | null {
  const fields = new Fields(bytes, 0, bytes.length);
  if (!fields.next() || fields.no !== HEADER) return null;
  return decoded(ResponseHeaderSchema, bytes.subarray(fields.start, fields.end));
}
