import { isAccessDenied } from '@shared/contract/base/refusals';
import { verdictOn, WORKLOAD_PREFIX, type WorkloadCheck, type WorkloadEnd } from '@shared/contract/workload';
import { prefixEnd } from '@shared/bytes';
import { Failure, isFailure } from '../base/failure';
import { pause } from '../base/live';
import { silentLog } from '../base/log';
import { keepAliveOnce } from '../etcd/calls/lease';
import { hasValue, putOperation, range, rangeOperation } from '../etcd/calls/kv';
import { KV } from '../etcd/gen/kv_pb';
import { EtcdClient } from '../etcd/client/client';
import { openCredentials } from '../etcd/client/credentials';
import { retryVerdictOf } from '../etcd/retry-verdict';
import { Auditors } from './auditors';
import { contradictionsIn, lastWriteTo, missingKeys } from './check';
import { History, type HistoryLine } from './history';
import { bytesPerSecond, isTooNarrow } from './link-width';
import { memberFor } from './member-choice';
import { nameIn, type Operation, Operations, valueOf, type WriteShape } from './operations';
import { isChangedByOther } from './other-clients';
import type { WorkerPort, WorkloadSpec, Progress } from './protocol';
import { MAX_WRITTEN, writeBudgetAt, DEFAULT_WRITE_BUDGET } from './write-budget';
import { RunningNodes } from './running-nodes';
import { Tally } from './tally';
import { Trace } from './trace';

/** How long an operation may wait to be sent, and then for its answer, unless the link is slow. Milliseconds. */
const MAX_WAIT_MS = 2000;
/**
 * Operations that wait for their answers while the rate is fixed; others wait to be sent. With so many, up to 750 operations a
 * second go on while none is answered, so that the first one after an election shows its end.
 */
const MAX_IN_FLIGHT = 1500;
/** An answer has one key, which another client may have given etcd's largest value. */
const ANSWER_BYTES = 2 * 2 ** 20;
/** How often the load checks what is due. Milliseconds. */
const TICK_MS = 5;
/** A client that goes as fast as it can rests for this long after a failure. Milliseconds. */
const FAILED_REST_MS = 50;
const TELL_MS = 200;
/** How often to renew the lease (a third of its TTL) and to probe members that did not answer. Milliseconds. */
const RENEW_MS = 20_000;
const LOOK_MS = 1000;
/** What etcd keeps of each write besides its value, about. Bytes. */
const WRITE_BYTES = 150;
/** A workload reads its clock several times a second, so a step this long means that it did not run. */
const SLEPT_MS = 10_000;
/** How many missing keys, and how many wrong reads, are looked up in etcd's history. One that another client changed is enough. */
const MAX_LOOKED_UP = 5;

/** Failures that stay, besides denied access: the next operation would fail like this one. */
const lasting: ReadonlySet<string> = new Set([
  'LEASE_NOT_FOUND',
  'NO_SPACE',
  'CORRUPT',
  'REQUEST_TOO_LARGE',
  'OTHER_CLUSTER',
]);

/** Serves the requests on a port: starts one workload, and stops it on request or when the port closes. */
export function serveLoad(parent: WorkerPort): void {
  let load: Load | null = null;
  parent.on('close', () => load?.end({ kind: 'stopped' }));
  parent.on('message', (request) => {
    if (request.kind === 'stop') load?.end(request.why);
    else if (request.kind === 'running') load?.nodes?.set(request.endpoints);
    else {
      load = new Load(request.spec, parent);
      void load.run();
    }
  });
}

/** An operation's answer. */
interface Answer {
  /** A swap that finds another value only reads it. */
  readonly operation: Operation['kind'];
  readonly revision: bigint;
  readonly value: string | null;
}

/** Sends the operations of a workload, each once, and counts what becomes of them. */
class Load {
  /** Null for a remote cluster. */
  readonly nodes: RunningNodes | null;
  readonly #spec: WorkloadSpec;
  readonly #parent: WorkerPort;
  readonly #client: EtcdClient;
  readonly #clients: readonly Operations[];
  readonly #tally = new Tally();
  readonly #ending = new AbortController();
  readonly #inFlight = new Set<Promise<unknown>>();
  readonly #history: History;
  /** The revision of the last acknowledged write of each key. */
  readonly #latest = new Map<string, bigint>();
  /** How many writes of each key were acknowledged. */
  readonly #writes = new Map<string, number>();
  /** Whether a key has fewer versions than that. Later writes have then covered a loss or a deletion. */
  #lacksVersions = false;
  /** The value that each key had in the latest answer: what a swap expects. */
  readonly #seen = new Map<string, string | null>();
  #startedAt = performance.now();
  #elapsedMs = 0;
  #trace = new Trace(Date.now());
  #why: WorkloadEnd = { kind: 'time' };
  #writesLeft = 0;
  #whenFull: WorkloadEnd = { kind: 'size' };
  #isLeaseOver = false;
  /** Follows the round trip at the start, so a cluster that slows down under the load gets no more time. */
  #answerMs = MAX_WAIT_MS;

  constructor(spec: WorkloadSpec, parent: WorkerPort) {
    const { id, plan, target, running, history } = spec;
    this.#spec = spec;
    this.#parent = parent;
    this.nodes = running && new RunningNodes(running);
    this.#client = clientOf(target, this.nodes);
    // Further writes would cover up those that a restore has lost.
    const { lineage } = this.#client;
    lineage.onWentBack(() => this.end({ kind: 'other-history' }));
    lineage.clusters.onChange(() => this.end({ kind: 'other-history' }));
    this.#clients = Array.from({ length: plan.clients }, (_, client) => new Operations(plan, client));
    const head = { id, prefix: `${WORKLOAD_PREFIX}${id}/`, plan, startedAt: new Date().toISOString() };
    this.#history = new History(history, { format: 1, ...head });
  }

  /** Sends nothing more. Only the first reason counts. */
  end(why: WorkloadEnd): void {
    if (this.#ending.signal.aborted) return;
    this.#why = why;
    this.#ending.abort();
  }

  async run(): Promise<void> {
    const { id, plan, target, isAudited } = this.#spec;
    const { minutes, perSecond } = plan;
    const auditors = isAudited
      ? new Auditors(clientOf(target, this.nodes), `${WORKLOAD_PREFIX}${id}/`, this.#writeShape)
      : null;
    const renewing = setInterval(() => void this.#renew(), RENEW_MS);
    await this.#prepare();
    this.#startedAt = performance.now();
    this.#trace = new Trace(Date.now());
    const timers = [
      setTimeout(() => this.end({ kind: 'time' }), minutes * 60_000),
      setInterval(() => this.#tell(), TELL_MS),
      renewing,
      setInterval(() => void this.#client.check(), LOOK_MS),
    ];
    if (perSecond === null) await Promise.all(this.#clients.map((_, client) => this.#hurry(client)));
    else await this.#keepPace(1000 / perSecond);
    await Promise.all(this.#inFlight);
    for (const timer of timers) clearTimeout(timer);
    const progress = this.#progress();
    const check = await this.#check(auditors, BigInt(progress.figures.revision ?? 0));
    this.#client.dispose();
    this.#parent.postMessage({ kind: 'ended', why: this.#why, ...progress, check });
  }

  /** Finds out how much it may write, and how slow the link is. A member that hangs does not hold it up. */
  async #prepare(): Promise<void> {
    const { plan, target, quota, isAudited } = this.#spec;
    const followLink = () => (this.#answerMs = this.#client.limitMs(MAX_WAIT_MS));
    // A distant member may answer only after the start.
    const probed = this.#client.check().then(followLink);
    // A drill may fill its own cluster, but all its nodes write to one disk.
    const room = isAudited
      ? await probed.then(() => MAX_WRITTEN / target.endpoints.length)
      : await writeBudgetAt(this.#client, target.endpoints, quota, this.#ending.signal);
    followLink();
    if (room === null) this.#whenFull = { kind: 'untold-size' };
    this.#writesLeft = Math.floor((room ?? DEFAULT_WRITE_BUDGET) / (plan.valueBytes + WRITE_BYTES));
    if (this.#writesLeft <= 0 && plan.readPercent < 100) this.end(this.#whenFull);
    if (!isAudited && (await this.#wouldFlood())) this.end({ kind: 'narrow-link' });
  }

  /** Whether the plan needs more than the link carries. That would look like an outage. Each member is asked to count one long key. */
  #wouldFlood(): Promise<boolean> {
    const answering = this.#client.health.value.filter(({ state }) => state === 'answers');
    const { signal } = this.#ending;
    return isTooNarrow(bytesPerSecond(this.#spec.plan, this.#answerMs), (bytes) =>
      Promise.all(
        answering.map(({ endpoint }) => {
          const key = this.#key('.'.repeat(bytes / answering.length));
          const request = { key, countOnly: true, serializable: true };
          return this.#client.callAt(endpoint, KV.method.range, request, { signal, maxBytes: ANSWER_BYTES });
        }),
      ),
    );
  }

  async #check(auditors: Auditors | null, revision: bigint): Promise<WorkloadCheck> {
    const isComplete = await this.#history.end();
    const lacking = await this.#missing();
    // All keys went with the lease, so a read that found none is no contradiction.
    const lines = this.#history.lines().filter((line) => !this.#isLeaseOver || !foundNothing(line));
    const contradictions = isComplete ? contradictionsIn(lines) : null;
    const byHistory = await this.#isChangedByOthers(lacking ?? [], contradictions ?? [], lines);
    const isByOthers = byHistory ?? (auditors && (await auditors.sawOthers(revision)));
    if (isByOthers !== false) {
      await auditors?.end(null, 0n);
      return {
        missing: null,
        wrong: null,
        undecided: isByOthers ? 'other-clients' : 'unknown-cause',
      };
    }
    const [missing, wrong] = [lacking?.length ?? null, contradictions?.length ?? null];
    if (!auditors) return { missing, wrong };
    const audit = {
      kept: verdictOn(missing === null ? 0 : this.#latest.size, missing ?? 0),
      order: verdictOn(
        wrong === null ? 0 : lines.filter(({ outcome }) => outcome === 'ok').length,
        wrong ?? 0,
      ),
      ...(await auditors.end(isComplete ? lines : null, revision)),
    };
    return { missing, wrong, audit };
  }

  /** Whether another client, and not etcd, is why a key is missing or a read is wrong. Null when etcd's history does not tell. */
  async #isChangedByOthers(
    missing: readonly string[],
    wrong: readonly HistoryLine[],
    lines: readonly HistoryLine[],
  ): Promise<boolean | null> {
    // The same revisions hold other writes there.
    if (this.#why.kind === 'other-history') return false;
    const surprises = [
      ...missing
        .slice(0, MAX_LOOKED_UP)
        .map((name) => ({ key: this.#key(name), writtenAt: this.#latest.get(name) ?? 0n, seenAt: 0n })),
      ...wrong.slice(0, MAX_LOOKED_UP).map(({ key: name, revision }) => {
        const seenAt = BigInt(revision ?? 0);
        return { key: this.#key(name), writtenAt: lastWriteTo(name, seenAt, lines), seenAt };
      }),
    ];
    if (surprises.length === 0) return this.#lacksVersions ? null : false;
    const options = { deadlineMs: this.#answerMs };
    const found = await Promise.all(
      surprises.map((each) => isChangedByOther(this.#client, each, this.#writeShape, options)),
    );
    return found.every((each) => each === null) ? null : found.includes(true);
  }

  /**
   * The keys that lack their last acknowledged write. null when the keys cannot be read, or when their lease is over and they went
   * with it. Also null when none lacks its write in another history: the first writes there may have replaced lost ones.
   */
  async #missing(): Promise<readonly string[] | null> {
    // Nothing was acknowledged, so Stop need not wait for a read.
    if (this.#seen.size === 0) return [];
    const prefix = this.#key('');
    try {
      const all = { key: prefix, rangeEnd: prefixEnd(prefix), keysOnly: true };
      const { kvs } = await range(this.#client, all, { deadlineMs: this.#answerMs });
      const nameOf = (key: Uint8Array) => Buffer.from(key).toString().slice(prefix.length);
      const found = kvs.map(({ key, modRevision }) => [nameOf(key), modRevision] as const);
      this.#lacksVersions = kvs.some(({ key, version }) => version < (this.#writes.get(nameOf(key)) ?? 0));
      const missing = missingKeys(this.#latest, new Map(found));
      if (missing.length > 0) await keepAliveOnce(this.#client, this.#spec.lease);
      return missing.length === 0 && this.#why.kind === 'other-history' ? null : missing;
    } catch (error) {
      if (!isFailure(error)) throw error;
      this.#isLeaseOver ||= error.code === 'LEASE_NOT_FOUND';
      return null;
    }
  }

  #key(name: string): Buffer {
    return Buffer.from(`${WORKLOAD_PREFIX}${this.#spec.id}/${name}`);
  }

  get #writeShape(): WriteShape {
    return { lease: this.#spec.lease, valueBytes: this.#spec.plan.valueBytes };
  }

  /** Milliseconds since the start. If the computer sleeps, the workload ends, and that time does not count as an outage. */
  get #now(): number {
    const stepMs = performance.now() - this.#startedAt - this.#elapsedMs;
    if (stepMs < SLEPT_MS) this.#elapsedMs += stepMs;
    else {
      this.#startedAt += stepMs;
      this.end({ kind: 'slept' });
    }
    return this.#elapsedMs;
  }

  /** Sends what is due, whatever became of the operations before: a slow answer delays no other one. */
  async #keepPace(everyMs: number): Promise<void> {
    const maySend = () => this.#inFlight.size < MAX_IN_FLIGHT && !this.#ending.signal.aborted;
    for (let next = 0; !this.#ending.signal.aborted;) {
      for (; next * everyMs <= this.#now && maySend(); next++) {
        const done = this.#operate(next % this.#clients.length, next * everyMs);
        this.#inFlight.add(done);
        void done.finally(() => this.#inFlight.delete(done));
      }
      await pause(TICK_MS, this.#ending.signal);
    }
  }

  /** Sends a client's next operation as soon as the last one is answered. */
  async #hurry(client: number): Promise<void> {
    while (!this.#ending.signal.aborted) {
      const isDone = await this.#operate(client, this.#now);
      if (!isDone) await pause(FAILED_REST_MS, this.#ending.signal);
    }
  }

  /** Whether it was acknowledged. Never fails. */
  async #operate(client: number, dueAt: number): Promise<boolean> {
    const operation = this.#clients[client]?.next();
    if (!operation) return false;
    const endpoint = memberFor(client, this.#client.health.value);
    const sentAt = this.#now;
    const isWrite = operation.kind !== 'get';
    this.#tally.asked(dueAt);
    if (isWrite) this.#trace.writeIsDue(dueAt);
    if (sentAt - dueAt > MAX_WAIT_MS) {
      const late = new Failure('DEADLINE_EXCEEDED', { endpoint, afterMs: MAX_WAIT_MS });
      this.#tally.failed(sentAt, late.value, false);
      this.#trace.failed(dueAt, isWrite);
      return false;
    }
    const isKept = this.#history.hasRoom();
    const swaps = isWrite && this.#spec.isAudited && client % 2 === 0;
    const expected = swaps ? (this.#seen.get(operation.key) ?? null) : null;
    const sent = {
      client,
      endpoint,
      operation: operation.kind,
      key: operation.key,
      sentAt,
      ...(expected !== null && { expected }),
    };
    try {
      const { revision, ...did } = await this.#ask(endpoint, operation, expected);
      this.#seen.set(operation.key, did.value);
      const answeredAt = this.#now;
      this.#tally.acknowledged(answeredAt, dueAt, did.operation === 'put' ? revision : 0n);
      this.#trace.acknowledged(answeredAt, dueAt, isWrite);
      if (did.operation === 'put') this.#acknowledged(operation.key, revision);
      const answer = { ...did, answeredAt, revision: String(revision), failure: null };
      if (isKept) this.#history.add({ ...sent, ...answer, outcome: 'ok' });
      return true;
    } catch (error) {
      if (!isFailure(error)) throw error;
      const answeredAt = this.#now;
      const isUnknown = isWrite && mayHaveHappened(error);
      this.#tally.failed(answeredAt, error.value, isUnknown);
      this.#trace.failed(dueAt, isWrite);
      const answer = { value: operation.value, answeredAt, revision: null, failure: error.code };
      if (isKept) this.#history.add({ ...sent, ...answer, outcome: isUnknown ? 'unknown' : 'failed' });
      this.#isLeaseOver ||= error.code === 'LEASE_NOT_FOUND';
      const isExpected = this.#spec.isAudited && error.code === 'NO_SPACE';
      const lasts = lasting.has(error.code) || isAccessDenied(error.code);
      if (lasts && !isExpected) this.end({ kind: 'failed', failure: error.value });
      return false;
    }
  }

  /** Answers can overtake each other. */
  #acknowledged(key: string, revision: bigint): void {
    if (revision > (this.#latest.get(key) ?? 0n)) this.#latest.set(key, revision);
    this.#writes.set(key, (this.#writes.get(key) ?? 0) + 1);
  }

  async #ask(endpoint: string, { key: name, value }: Operation, expected: string | null): Promise<Answer> {
    const { plan, lease } = this.#spec;
    const key = this.#key(name);
    const options = { deadlineMs: this.#answerMs, needsLeader: true, maxBytes: ANSWER_BYTES };
    if (value === null) {
      const { header, kvs } = await this.#client.callAt(endpoint, KV.method.range, { key }, options);
      return { operation: 'get', revision: header?.revision ?? 0n, value: nameIn(kvs[0]?.value) };
    }
    if (--this.#writesLeft <= 0) this.end(this.#whenFull);
    const put = { key, value: valueOf(value, plan.valueBytes), lease };
    if (expected === null) {
      const { header } = await this.#client.callAt(endpoint, KV.method.put, put, options);
      return { operation: 'put', revision: header?.revision ?? 0n, value };
    }
    const swap = {
      compare: [hasValue(key, valueOf(expected, plan.valueBytes))],
      success: [putOperation(put)],
      failure: [rangeOperation({ key })],
    };
    const { header, responses } = await this.#client.callAt(endpoint, KV.method.txn, swap, options);
    const [revision, response] = [header?.revision ?? 0n, responses[0]?.response];
    if (response?.case !== 'responseRange') return { operation: 'put', revision, value };
    return { operation: 'get', revision, value: nameIn(response.value.kvs[0]?.value) };
  }

  /** Without a leader it fails, and leases do not end either. */
  async #renew(): Promise<void> {
    await keepAliveOnce(this.#client, this.#spec.lease).catch(() => undefined);
  }

  #tell(): void {
    this.#parent.postMessage({ kind: 'figures', ...this.#progress() });
  }

  #progress(): Progress {
    return { figures: this.#tally.figures(this.#now), news: this.#trace.take(this.#now) };
  }
}

function clientOf(
  { endpoints, ...identity }: WorkloadSpec['target'],
  nodes: RunningNodes | null,
): EtcdClient {
  const credentials = openCredentials({ ...identity, ...(nodes && { way: nodes }) });
  return new EtcdClient({ endpoints, credentials, log: silentLog });
}

function foundNothing({ operation, outcome, value }: HistoryLine): boolean {
  return operation === 'get' && outcome === 'ok' && value === null;
}

function mayHaveHappened(failure: Failure): boolean {
  const verdict = retryVerdictOf(failure);
  // etcd applies the write that crosses its quota, and answers it with this error.
  return failure.code === 'NO_SPACE' || verdict === 'unclear' || verdict === 'answered';
}
