import type { Election } from '../contract/health';
import { defaultTuning, type Cluster } from '../contract/local';
import type { ClusterNode, NodeState } from '../contract/nodes';
import type { ListedMember, MemberRow, MembersReport, MembersState, MemberStatus } from '../contract/members';
import { healthOf, type Known } from './health';
import type { LeaderTrail } from './leader-trail';

/* Clusters and members for tests, as the engine reports them: three nodes, with n1 leading in term 7. */

const SINCE = '2026-11-23T15:00:00.000Z';
export const up = { kind: 'up', pid: 4242, since: SINCE } as const satisfies NodeState;
export const killed = {
  kind: 'crashed' as const,
  signal: 'SIGKILL',
  byUs: true,
  at: '2026-11-23T15:11:16.060Z',
  tail: ['last line'],
} satisfies NodeState;

export function sampleNode(index: number, state: NodeState = up): ClusterNode {
  const name = `n${index + 1}`;
  const clientPort = 2379 + 2 * index;
  return {
    name,
    clientPort,
    peerPort: clientPort + 1,
    clientUrl: `http://127.0.0.1:${clientPort}`,
    folder: `/data/clusters/demo/${name}`,
    logFile: `/data/clusters/demo/${name}.log`,
    state,
    isRemoved: false,
    joins: null,
    isLearner: false,
    copiedAt: null,
    busy: false,
  };
}

export function sampleCluster(
  states: readonly NodeState[] = [up, up, up],
  part: Partial<Cluster> = {},
): Cluster {
  return {
    id: 'c1',
    name: 'demo',
    createdAt: SINCE,
    version: '3.6.14',
    etcdPath: '/usr/bin/etcd',
    dataVersion: '3.6.14',
    etcdBefore: null,
    recoveryUndone: false,
    tuning: defaultTuning,
    keepRunning: false,
    isShared: false,
    security: 'none',
    tls: null,
    user: null,
    folder: '/data/clusters/demo',
    nodes: states.map((state, index) => sampleNode(index, state)),
    busy: null,
    faults: [],
    runningSince: SINCE,
    ...part,
  };
}

export const sampleElection: Election = {
  kind: 'elected',
  leader: 'n1',
  term: '7',
  at: '2026-11-23T15:11:17.400Z',
  lost: { node: 'n3', how: 'killed', at: killed.at },
  forcedBy: null,
  isHandover: false,
  afterMs: 1340,
  lackedQuorum: false,
  isSettled: false,
};

/** Member IDs of n1, n2 and so on. */
export const memberIds = ['860aa675ce54c71e', '9b53628f31f8b629', 'ff34287f6b9a3789'] as const;

export function sampleStatus(index: number, part: Partial<MemberStatus> = {}): MemberStatus {
  return {
    clusterId: '7d8451b3da3a0d2c',
    memberId: memberIds[index] ?? '1',
    version: '3.6.14',
    storageVersion: '3.6.0',
    dbSize: 20_480,
    dbSizeInUse: 16_384,
    dbSizeQuota: 2_147_483_648,
    leader: memberIds[0],
    isLearner: false,
    raftTerm: '7',
    raftIndex: '1204',
    raftAppliedIndex: '1204',
    revision: '1187',
    errors: [],
    downgrade: { enabled: false, target: '' },
    ...part,
  };
}

export function sampleRow(index: number, part: Partial<MemberRow> = {}): MemberRow {
  return {
    endpoint: `http://127.0.0.1:${2379 + 2 * index}`,
    name: `n${index + 1}`,
    status: sampleStatus(index),
    failure: null,
    roundTripMs: 0.412,
    at: SINCE,
    ...part,
  };
}

/** For a member that does not answer: its last status stays. */
export const unreachable: Partial<MemberRow> = {
  failure: {
    code: 'ENDPOINT_UNREACHABLE',
    data: { endpoint: 'http://127.0.0.1:2379', reason: { kind: 'not-running' } },
  },
};

/** For a member of a cluster that wants a user and a password. */
export const asksForUser: Partial<MemberRow> = {
  status: null,
  failure: { code: 'AUTH_REQUIRED', data: { endpoint: 'http://127.0.0.1:2379' } },
};

/** The leader had the index of `sampleStatus` well before the members of `sampleRow` answered. */
export const sampleTrail: LeaderTrail = [{ at: Date.parse(SINCE) - 1000, index: 1204n }];

/** A member list of voters. "n1" to "n3" are the sample nodes; other names, and repeated ones, run elsewhere. */
export function sampleList(...names: readonly string[]): ListedMember[] {
  return names.map((name, at) => {
    const own = memberIds.find((_, index) => name === `n${index + 1}` && names.indexOf(name) === at);
    const urls = { peerUrls: [`http://host${at}:2380`], clientUrls: name ? [`http://host${at}:2379`] : [] };
    return { memberId: own ?? `e${at}`, name, isLearner: false, ...urls, node: own ? name : null };
  });
}

/** The members of a remote cluster with their health, or of a local one if `known` has it. */
export function sampleMembers(
  rows: readonly MemberRow[] = [0, 1, 2].map((index) => sampleRow(index)),
  part: Partial<MembersState> = {},
  known: Known = {},
): MembersReport {
  const leader = { memberId: memberIds[0], name: 'n1', term: '7' };
  return withHealth(
    { rows: [...rows], leader, clusters: null, list: null, isProxied: false, ...part },
    known,
  );
}

/** These answers with the health that follows from them. */
export function withHealth(state: MembersState, known: Known = {}): MembersReport {
  return { ...state, health: healthOf(state, known) };
}

/** A member that answers and knows no leader. */
export function leaderlessRow(index: number): MemberRow {
  return sampleRow(index, { status: sampleStatus(index, { leader: null }) });
}

/** What these nodes answer while none knows a leader. */
export function leaderlessAnswers({ nodes }: Cluster): MembersState {
  const rows = nodes.map(({ state }, index) => {
    const status = sampleStatus(index, { memberId: memberIds[index] ?? `a${index}`, leader: null });
    return sampleRow(index, { status, ...(state.kind !== 'up' && unreachable) });
  });
  return { rows, leader: null, clusters: null, list: null, isProxied: false };
}
