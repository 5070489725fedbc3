import type { FailureValue } from '@shared/contract/base/failures';
import { needsSignIn } from '@shared/contract/base/refusals';
import { hasTls } from '@shared/contract/connection-spec';
import type { ConnectionSpec, ConnectionTest, EndpointReport } from '@shared/contract/connections';
import type { Disposable } from '../base/lifecycle';
import { causeText, Failure, failureOf, isFailure } from '../base/failure';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { fromOwnStore } from '../etcd/calls/kv';
import { EtcdChannel } from '../etcd/client/channel';
import type { Password } from '../etcd/auth/token';
import { openCredentials } from '../etcd/client/credentials';
import { linkedAbort } from '../etcd/signals';
import type { Reach } from '../etcd/client/socket';
import { asFailure } from '../etcd/failures';
import { Cluster } from '../etcd/gen/cluster_pb';
import { KV } from '../etcd/gen/kv_pb';
import { hexId } from '../etcd/ids';
import { truncated } from '../base/bytes/truncate';
import { status } from '../etcd/calls/maintenance';
import { ownCertificates, serverCertificate } from '../etcd/client/certificate-reports';
import type { Link } from './link';

/** Settings to test, with a link of their own. */
export interface Trial {
  readonly spec: ConnectionSpec<Password>;
  readonly link: Link;
}

type Outcome = Exclude<EndpointReport['outcome'], { kind: 'asking' }>;

/** The shortest deadline of a call, and the time that a call gets on top of its round trips. Milliseconds. */
const [MIN_MS, SPARE_MS] = [5000, 1000];

/**
 * Tests the route, and then all endpoints at once, each by itself, the way a connection would use them. Reports each result as it
 * arrives.
 */
export class EndpointTest implements Disposable {
  readonly #state: LiveValue<ConnectionTest>;
  readonly #link: Link;
  readonly #channels: readonly EtcdChannel[];
  readonly #ended = new AbortController();

  /** Disposes of `link` when it ends. BAD_INPUT when an endpoint is invalid; also fails as `Link.openSecurity` does. */
  constructor({ spec, link }: Trial, log: Log) {
    const reports = spec.endpoints.map((endpoint) => ({ endpoint, outcome: { kind: 'asking' as const } }));
    this.#state = new LiveValue<ConnectionTest>({ hops: [], reports, certificates: [], done: false });
    this.#link = link;
    // The endpoints share the certificates, because preparing them blocks the engine for 0.2 s. Each checks the user itself, so
    // that none waits for another that hangs.
    const reach = { security: link.openSecurity(), way: link.way };
    this.#channels = spec.endpoints.map(
      (each) => new EtcdChannel(each, openCredentials({ ...spec, ...reach })),
    );
    void this.#run(spec.endpoints, reach, log)
      .catch((error: unknown) =>
        this.#channels.forEach((_, at) => this.#report(at, failed(failureOf(error)))),
      )
      .then(() => this.#tell({ done: true }));
  }

  /** The last state has `done` set. */
  get state(): Live<ConnectionTest> {
    return this.#state;
  }

  dispose(): void {
    this.#ended.abort();
    for (const channel of this.#channels) channel.dispose();
    void this.#link.dispose();
  }

  async #run(endpoints: readonly string[], reach: Reach, log: Log): Promise<void> {
    const [first] = endpoints;
    const hops = first === undefined ? [] : await this.#link.hops(first);
    this.#tell({ hops });
    const broken = hops.find(({ failure }) => failure !== null)?.failure;
    if (broken) throw new Failure(broken.code, broken.data);
    if (endpoints.some(hasTls))
      this.#tell({ certificates: ownCertificates(await this.#link.certificates()) });
    await Promise.all(
      this.#channels.map(async (channel, at) => {
        const outcome = await ask(channel, log);
        this.#report(at, outcome);
        if (outcome.kind === 'ok' || needsSignIn(outcome.failure.code)) await this.#lookAt(channel, reach);
      }),
    );
  }

  /** Adds the certificate of an endpoint that has answered. */
  async #lookAt(channel: EtcdChannel, reach: Reach): Promise<void> {
    const limit = linkedAbort(this.#ended.signal, AbortSignal.timeout(limitOf(channel).deadlineMs));
    const found = await serverCertificate(channel.endpoint, reach, limit.signal);
    void limit.dispose();
    if (found) this.#tell({ certificates: [...this.#state.value.certificates, found] });
  }

  #report(at: number, outcome: Outcome): void {
    const { reports } = this.#state.value;
    this.#tell({ reports: reports.map((old, index) => (index === at ? { ...old, outcome } : old)) });
  }

  #tell(part: Partial<ConnectionTest>): void {
    this.#state.value = { ...this.#state.value, ...part };
  }
}

function failed(failure: FailureValue): Outcome {
  return { kind: 'failed', failure };
}

function limitOf({ timeouts }: EtcdChannel): { readonly deadlineMs: number } {
  return { deadlineMs: Math.max(MIN_MS, Math.ceil(timeouts.answerMs(SPARE_MS))) };
}

async function ask(channel: EtcdChannel, log: Log): Promise<Outcome> {
  const limit = () => limitOf(channel);
  try {
    const told = await unlessDenied(status(channel, { ...limit(), signInNeedsLeader: true }));
    await unlessDenied(readNothing(channel, limit()));
    const startedAt = performance.now();
    const { header, members } = await channel.unary(Cluster.method.memberList, {}, limit());
    const roundTripMs = performance.now() - startedAt;
    const memberId = header?.memberId ?? 0n;
    const name = truncated(members.find(({ ID }) => ID === memberId)?.name ?? '');
    return {
      kind: 'ok',
      version: told && truncated(told.version),
      clusterId: hexId(header?.clusterId ?? 0n),
      memberId: hexId(memberId),
      // A member that was just added has no name yet.
      memberName: name === '' ? null : name,
      leads: told && told.leader === memberId,
      roundTripMs,
    };
  } catch (error) {
    const failure = asFailure(error);
    log.info('an endpoint failed its test', { ...failure.value, cause: causeText(failure) });
    return failed(failure.value);
  }
}

/** From 3.5.28 until 3.6 a member shows its status to root only; a user who may not see it is still valid. */
async function unlessDenied<T>(call: Promise<T>): Promise<T | null> {
  try {
    return await call;
  } catch (error) {
    if (isFailure(error) && error.code === 'PERMISSION_DENIED') return null;
    throw error;
  }
}

/**
 * Reads a key that most likely does not exist, at this member only. Old servers show status and members to
 * anybody, so only a read shows whether they want a user.
 */
function readNothing(channel: EtcdChannel, options: { readonly deadlineMs: number }): Promise<unknown> {
  return channel.unary(
    KV.method.range,
    { key: Uint8Array.of(0), countOnly: true, ...fromOwnStore() },
    options,
  );
}
