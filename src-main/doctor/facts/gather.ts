import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { hasTls } from '@shared/contract/connection-spec';
import { ROUND_TRIP_MS } from '@shared/contract/connections';
import type { MemberHealth } from '@shared/contract/health';
import type { MemberRow, MembersReport } from '@shared/contract/members';
import { pause } from '../../base/live';
import type { Connections } from '../../connections/connections';
import type { RemoteConnections } from '../../connections/remotes';
import { readAll } from '../../etcd/accounts/read-accounts';
import type { EtcdClient } from '../../etcd/client/client';
import type { LocalClusters } from '../../local/local-clusters';
import type { Metrics } from '../../metrics/metrics';
import type { Storage } from '../../storage/storage';
import type { UsageSummaries } from '../../usage/summary';
import { askMember } from './answers';
import { ask, type Limit } from './asked';
import type { Answers, Facts, MemberFacts } from './facts';
import { refuseWithoutSecrets, sampleMembers } from './samples';
import { certificatesOf, exposedUrls, gateAt } from './security';

export interface Sources {
  readonly connections: Pick<Connections, 'client' | 'members' | 'specOfAll' | 'originOf'>;
  readonly remotes: Pick<RemoteConnections, 'recordOf'>;
  readonly clusters: Pick<LocalClusters, 'state'>;
  readonly metrics: Pick<Metrics, 'read'>;
  readonly storage: Pick<Storage, 'follow' | 'revisions' | 'compareHashes'>;
  readonly usage: Pick<UsageSummaries, 'latest'>;
}

export interface Request {
  readonly connection: ConnectionRef;
  readonly hashes: boolean;
}

/** The limit of one question on a link without delay. Milliseconds. */
const QUESTION_MS = 4000;
/** A route must connect first. Milliseconds. */
const FIRST_ROUTED_MS = 15_000;
/** The time between two samples of the status, and between two scrapes. Milliseconds. */
const APART_MS = 1000;
/** Hashing takes seconds for each gigabyte and member. Milliseconds. */
const HASHES_MS = 10 * 60_000;

/** Asks the cluster all that the checks need. It only reads. See `doctor.check` for its failures. */
export async function gather(sources: Sources, request: Request, signal: AbortSignal): Promise<Facts> {
  const { connections, remotes, clusters, storage, usage } = sources;
  const { connection } = request;
  const client = connections.client(connection);
  const source = connections.members(connection);
  const record = connection.kind === 'remote' ? remotes.recordOf(connection.id) : undefined;
  const local = () =>
    clusters.state.value.clusters.find(
      ({ id }) => connection.kind === 'local' && id === connection.cluster,
    ) ?? null;
  const isRouted = client.reach.way !== undefined;
  const slowMs = record && record.roundTripMs > ROUND_TRIP_MS.usual ? 5 * record.roundTripMs : 0;
  const opening = { ms: Math.max(isRouted ? FIRST_ROUTED_MS : QUESTION_MS, slowMs), signal };
  // A remote cluster is observed only while somebody listens.
  const listening = source.state.onChange(() => undefined);
  // It follows the same answers, and so waits for no hung member itself.
  const space = storage.follow(connection);
  try {
    const first = await sampleMembers(source, local, opening);
    refuseWithoutSecrets(first);
    const limit = { ms: client.limitMs(QUESTION_MS), signal };
    const endpoint = first.health.members.find(({ isUp, isVoter }) => isUp && isVoter)?.endpoint;
    const askCluster = <T>(question: (signal: AbortSignal) => Promise<T>, ms = limit.ms) =>
      endpoint === undefined ? null : ask(endpoint, { ms, signal }, question);
    const again = async () => {
      if (first.health.up === 0) return first;
      await pause(APART_MS, signal);
      const second = await sampleMembers(source, local, limit);
      // One answer that a busy machine gave late is no outage.
      return first.health.isWhole && !second.health.isWhole ? sampleMembers(source, local, limit) : second;
    };
    const [cluster, answers, access, ownCertificates, metrics, revisions] = await Promise.all([
      again(),
      askMembers(client, first, limit),
      endpoint === undefined ? { gate: null, accounts: null } : askAccess(client, endpoint, limit),
      ask('', limit, async () => certificatesOf(await connections.specOfAll(connection))),
      askCluster((asking) => scrapeTwice(sources.metrics, connection, asking), 2 * limit.ms),
      askCluster((asking) => storage.revisions(connection, asking)),
    ]);
    // Members that have come back since the first sample.
    const late = await askMembers(client, cluster, limit, answers);
    return {
      now: Date.now(),
      cluster,
      members: cluster.health.members.map((member) => memberFacts(member, cluster, first, late)),
      exposed: exposedUrls(cluster, isRouted),
      hasTls: cluster.rows.some((row) => hasTls(row.endpoint)),
      skipsVerify: record?.tls.skipVerify ?? false,
      ownCertificates,
      ...access,
      metrics,
      spaces: space.state.value.members,
      revisions,
      // Last, because it would slow down what the others measure.
      hashes: request.hashes
        ? await askCluster((asking) => storage.compareHashes(connection, asking), HASHES_MS)
        : 'not-wanted',
      usage: usage.latest(connection).value ?? usage.latest(connections.originOf(connection)).value,
    };
  } finally {
    void space.dispose();
    void listening.dispose();
  }
}

/** Asks the members that answer, unless their answers are `known`. By endpoint. */
async function askMembers(
  client: EtcdClient,
  { health, list, rows, isProxied }: MembersReport,
  limit: Limit,
  known: ReadonlyMap<string, Answers> = new Map(),
): Promise<ReadonlyMap<string, Answers>> {
  const asked = health.members
    .filter(({ isUp }) => isUp)
    .map(async ({ id, endpoint, isVoter }) => {
      const ownId = rows.find((row) => row.endpoint === endpoint)?.status?.memberId ?? id;
      const listed = isProxied ? undefined : list?.find(({ memberId }) => memberId === ownId);
      const member = { endpoint, isLearner: !isVoter, clientUrls: listed?.clientUrls ?? [] };
      return [endpoint, known.get(endpoint) ?? (await askMember(client, member, limit))] as const;
    });
  return new Map(await Promise.all(asked));
}

async function askAccess(
  client: EtcdClient,
  endpoint: string,
  limit: Limit,
): Promise<Pick<Facts, 'gate' | 'accounts'>> {
  const gate = await ask(endpoint, limit, (signal) => gateAt(client, endpoint, signal));
  const hasUsers = 'value' in gate && gate.value === 'users';
  return {
    gate,
    accounts: hasUsers ? await ask(endpoint, limit, (signal) => readAll(client, signal)) : null,
  };
}

/** Rates need two scrapes. A round that has waited for a hung member is not repeated. */
async function scrapeTwice(metrics: Sources['metrics'], connection: ConnectionRef, signal: AbortSignal) {
  const start = performance.now();
  const first = await metrics.read(connection);
  if (performance.now() - start > 2 * APART_MS) return first;
  await pause(APART_MS, signal);
  return signal.aborted ? first : metrics.read(connection);
}

function memberFacts(
  member: MemberHealth,
  now: MembersReport,
  before: MembersReport,
  answers: ReadonlyMap<string, Answers>,
): MemberFacts {
  const rowIn = ({ rows }: MembersReport) =>
    rows.find(({ endpoint }) => member.endpoints.includes(endpoint) && endpoint === member.endpoint) ?? null;
  const statusOf = (row: MemberRow | null) => (member.isUp && row?.failure === null ? row.status : null);
  const row = rowIn(now);
  return {
    ...member,
    row,
    status: statusOf(row),
    earlier: statusOf(rowIn(before)),
    answers: row && (answers.get(member.endpoint) ?? null),
  };
}
