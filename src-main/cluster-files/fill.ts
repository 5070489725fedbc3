import { ROOT } from '@shared/contract/access';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { PlanRequest } from '@shared/contract/changes';
import type { BuildOrder } from '@shared/contract/cluster-files';
import type { Cluster } from '@shared/contract/local';
import { type ClusterNode, isServing } from '@shared/contract/nodes';
import { isAlive } from '@shared/local/running';
import { Failure } from '../base/failure';
import { follow } from '../base/live';
import { newPassword } from '../base/secrets/new-password';
import type { Plans } from '../changes/plans';
import type { Connections } from '../connections/connections';
import * as roles from '../etcd/calls/roles';
import * as users from '../etcd/calls/users';
import type { Jobs } from '../jobs/jobs';
import type { LocalClusters } from '../local/local-clusters';
import type { Account, Blueprint } from './blueprint';
import type { ClusterFile, Seed } from './read-file';

export interface FillNeeds {
  readonly clusters: LocalClusters;
  readonly connections: Pick<Connections, 'client'>;
  readonly plans: Plans;
  readonly jobs: Pick<Jobs, 'state' | 'cancel'>;
}

/** Enough for nine nodes to start on a busy machine. Milliseconds. */
const START_MS = 60_000;
/** Votes can be split several times in a row. */
const ELECTION_TIMEOUTS = 10;
/** A test suite waits for the build, so changes are followed closely. Milliseconds. */
const LOOK_MS = 2;

/** Waits until a new cluster serves, and gives it the keys, roles and users of its file. */
export async function fill(
  id: string,
  { blueprint, seeds }: ClusterFile,
  env: BuildOrder['env'],
  needs: FillNeeds,
  signal: AbortSignal,
): Promise<void> {
  const cluster = await untilServing(id, blueprint, needs, signal);
  for (const seed of seeds) await apply(requestOf(seed, { kind: 'local', cluster: id }), needs, signal);
  await addAccounts(cluster, blueprint, env, needs, signal);
  signal.throwIfAborted();
}

/** Throws CLUSTER_NOT_BUILT as soon as a node ends. */
async function untilServing(
  id: string,
  { tuning }: Blueprint,
  { clusters }: FillNeeds,
  signal: AbortSignal,
): Promise<Cluster> {
  const limit = AbortSignal.timeout(START_MS + ELECTION_TIMEOUTS * tuning.electionMs);
  let late: ClusterNode | undefined;
  for await (const state of follow(clusters.state, AbortSignal.any([signal, limit]), LOOK_MS)) {
    const cluster = state.clusters.find((each) => each.id === id);
    if (!cluster) throw new Failure('NOT_FOUND', { what: 'cluster', name: id });
    const ended = cluster.nodes.find((node) => !isAlive(node));
    if (ended) throw failureOf(ended);
    late = cluster.nodes.find((node) => !isServing(node.state)) ?? (cluster.awaitsAuth && cluster.nodes[0]);
    if (!late) return cluster;
  }
  // Reading `limit` here also keeps it from being collected while it is awaited.
  throw late && limit.aborted ? failureOf(late) : new Failure('CANCELLED', { action: 'start' });
}

function failureOf({ name, state }: ClusterNode): Failure {
  if (state.kind === 'failed') return new Failure(state.failure.code, state.failure.data);
  const detail = ('reason' in state && state.reason?.detail) || ('tail' in state && state.tail.at(-1)) || '';
  return new Failure('CLUSTER_NOT_BUILT', { node: name, detail });
}

function requestOf(seed: Seed, connection: ConnectionRef): PlanRequest {
  return 'values' in seed
    ? { kind: 'edit', as: 'import', connection, edits: [...seed.values], collisions: 'overwrite' }
    : { kind: 'import', source: seed.source, target: { connection, prefix: seed.prefix }, remove: false };
}

async function apply(request: PlanRequest, { plans, jobs }: FillNeeds, signal: AbortSignal): Promise<void> {
  const plan = plans.open(request);
  const { job } = await plans.apply(plan).finally(() => plans.close(plan));
  for await (const state of follow(jobs.state, signal, LOOK_MS)) {
    const status = state.jobs.find(({ id }) => id === job)?.status;
    if (status?.state === 'done') return;
    if (status?.state === 'failed') {
      const { trouble } = status;
      throw trouble.kind === 'bug'
        ? new Error(trouble.detail)
        : new Failure(trouble.failure.code, trouble.failure.data);
    }
    if (status?.state !== 'running') break;
  }
  await jobs.cancel(job);
  throw new Failure('CANCELLED', { action: 'start' });
}

async function addAccounts(
  { id, security }: Cluster,
  blueprint: Blueprint,
  env: BuildOrder['env'],
  { clusters, connections }: FillNeeds,
  signal: AbortSignal,
): Promise<void> {
  if (!blueprint.hasAuth && blueprint.users.length + blueprint.roles.length === 0) return;
  const [client, options] = [connections.client({ kind: 'local', cluster: id }), { signal }];
  const passwordOf = ({ password }: Account) => (typeof password === 'object' ? env[password.env] : password);
  const add = (name: string, password: string | undefined) =>
    password === undefined
      ? users.addCertificateUser(client, name, options)
      : users.addUser(client, { name, password }, options);

  // A cluster with a password has its root and authentication from the start.
  const hasRoot = security === 'password';
  const root = blueprint.users.find(({ name }) => name === ROOT);
  const given = root && passwordOf(root);
  const needsRoot = blueprint.hasAuth || root !== undefined;
  const password = given ?? (hasRoot || security === 'mutual-tls' ? undefined : newPassword());
  if (hasRoot && given !== undefined) {
    await users.changePassword(client, { name: ROOT, password: given }, options);
    clusters.setUser(id, { name: ROOT, password: given });
  }
  if (!hasRoot && (needsRoot || blueprint.users.some((user) => user.roles.includes(ROOT))))
    await roles.addRole(client, ROOT, options);
  if (!hasRoot && needsRoot) {
    await add(ROOT, password);
    await users.grantRole(client, { user: ROOT, role: ROOT }, options);
  }

  for (const { name, permissions } of blueprint.roles) {
    if (name !== ROOT) await roles.addRole(client, name, options);
    for (const permission of permissions) await roles.grantPermission(client, name, permission, options);
  }
  for (const user of blueprint.users) {
    if (user.name !== ROOT) await add(user.name, passwordOf(user));
    for (const role of user.roles) await users.grantRole(client, { user: user.name, role }, options);
  }

  if (hasRoot || !blueprint.hasAuth) return;
  await users.enableAuth(client, options);
  // With mutual TLS, Quorate's certificate already names root.
  if (password !== undefined && security !== 'mutual-tls') clusters.setUser(id, { name: ROOT, password });
}
