import { rm } from 'node:fs/promises';
import { type sendUnaryData, Server, ServerCredentials, status } from '@grpc/grpc-js';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type MemberRow, type MembersState, votersOf } from '../../src-shared/contract/members';
import { silentLog } from '../../src-main/base/log';
import { Cluster } from '../../src-main/etcd/gen/cluster_pb';
import { EtcdChannel } from '../../src-main/etcd/client/channel';
import { KnownMembers } from '../../src-main/members/known-members';
import { MemberObserver } from '../../src-main/members/observer';
import type { TestCluster } from '../support/etcd/etcd';
import { etcdFolders, startCluster } from '../support/etcd/etcd';
import { planLearner } from '../support/etcd/learner';
import { encoded, LyingServer } from '../support/etcd/lying-server';
import { kept } from '../support/for-test';
import { until } from '../support/until';

const INTERVAL_MS = 250;

describe.each(etcdFolders())('the members of a cluster of etcd $version', ({ folder, version }) => {
  let cluster: TestCluster;
  let observer: MemberObserver;

  beforeEach(async () => {
    cluster = await startCluster({ folder, size: 3 });
    observer = new MemberObserver({ intervalMs: () => INTERVAL_MS, log: silentLog });
  });
  afterEach(async () => {
    observer.dispose();
    await cluster.dispose();
  });

  /** Tells the observer what runs, with names that differ from the members' own. */
  function observe(): void {
    observer.setEndpoints(
      cluster.nodes.map(({ name, clientUrl, pid }) => ({
        url: clientUrl,
        name: `our ${name}`,
        running: pid !== null,
      })),
    );
  }

  function row(name: string): MemberRow {
    const found = observer.state.value.rows.find((each) => each.name === name);
    if (!found) throw new Error(`No row ${name}`);
    return found;
  }

  function settled(what: string, condition: (state: MembersState) => boolean): Promise<MembersState> {
    return until(
      () => `${what}: ${JSON.stringify(observer.state.value, null, 1)}`,
      () => condition(observer.state.value) && observer.state.value,
    );
  }

  const allAnswer = ({ rows, leader }: MembersState) =>
    leader !== null && rows.every(({ status, failure }) => status?.leader === leader.memberId && !failure);

  async function leader(): Promise<string> {
    observe();
    const ownNames = new Set(cluster.nodes.map(({ name }) => name));
    const state = await settled(
      'all answer, by name',
      (now) => allAnswer(now) && now.rows.every(({ name }) => ownNames.has(name)),
    );
    return state.leader?.name ?? '';
  }

  it('say of themselves what etcdctl says of them, under their own names', async () => {
    observe();
    await settled('all answer, by name', (state) => allAnswer(state) && state.rows[0]?.name === 'n1');
    await until('the same as etcdctl', async () => {
      await observer.refresh();
      const theirs = await etcdctlStatuses(cluster);
      expect(observer.state.value.rows.map((each) => ({ endpoint: each.endpoint, ...each.status }))).toEqual(
        theirs,
      );
      return true;
    });
    expect(observer.state.value.rows.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
    expect(observer.state.value.rows.every((each) => each.status?.version === version)).toBe(true);
  });

  it('elect another leader when theirs is killed, and it catches up when it is back', async () => {
    const killed = await leader();
    const before = observer.state.value.leader;
    await cluster.node(killed).kill();
    // etcd reports the new leader an instant before the new term.
    await settled(
      'another leads, in a later term',
      ({ leader: now }) => (now?.name ?? killed) !== killed && Number(now?.term) > Number(before?.term),
    );
    await settled('it is refused', () => row(killed).failure?.code === 'ENDPOINT_UNREACHABLE');
    expect(row(killed).status?.raftTerm).toBe(before?.term);

    observe();
    expect(row(killed).failure?.data).toMatchObject({ reason: { kind: 'not-running' } });
    await cluster.etcdctl(['put', 'while', 'away'], [survivor(killed)]);

    cluster.node(killed).start();
    observe();
    // Whichever member leads by then.
    const caughtUp = await settled(
      'it caught up',
      (state) => allAnswer(state) && new Set(state.rows.map(({ status }) => status?.revision)).size === 1,
    );
    expect(caughtUp.rows[0]?.status?.revision).toBe('2');
  });

  it('go stale one by one: one that hangs keeps its last status while the others go on', async () => {
    const hung = await leader();
    const last = row(hung).status;
    cluster.node(hung).pause();
    await settled('it does not answer', () => row(hung).failure?.code === 'DEADLINE_EXCEEDED');
    const state = await settled('another leads', ({ leader: now }) => (now?.name ?? hung) !== hung);
    const others = state.rows.filter(({ name }) => name !== hung);
    await settled('the others are asked on and on', ({ rows }) =>
      others.every((other) => {
        const now = rows.find(({ name }) => name === other.name);
        return now?.failure === null && (now.at ?? '') > (other.at ?? '');
      }),
    );

    expect(row(hung).status?.raftTerm).toBe(last?.raftTerm);
    cluster.node(hung).resume();
    await settled('all answer again', allAnswer);
  });

  it('have no leader without a quorum, and one again with it', async () => {
    const last = await leader();
    const gone = cluster.nodes.filter(({ name }) => name !== last);
    await Promise.all(gone.map((node) => node.kill()));
    observe();
    await settled('no leader', (state) => state.leader === null && row(last).status?.leader === null);
    for (const node of gone) node.start();
    observe();
    await settled('all answer', allAnswer);
  });

  it('are counted with one that was added and never started', { tags: ['long'] }, async () => {
    observe();
    await settled('all vote', (state) => votersOf(state)?.length === 3);
    // etcd refuses until its members have been connected for five seconds.
    const add = () => cluster.etcdctl(['member', 'add', 'late', '--peer-urls=http://127.0.0.1:1']);
    const added = await until('it takes another member', () => add().catch(() => null));
    await settled('the new one votes', (state) => votersOf(state)?.length === 4);
    await cluster.etcdctl(['member', 'remove', /Member +([0-9a-f]+) added/.exec(added)?.[1] ?? '']);
    await settled('it is gone', (state) => votersOf(state)?.length === 3);
  });

  function survivor(killed: string): string {
    return cluster.nodes.find(({ name }) => name !== killed)?.clientUrl ?? '';
  }
});

describe.each(etcdFolders())('the members of a cluster with a learner, of etcd $version', ({ folder }) => {
  it('have their names, although a learner lists no members, and joins late', async () => {
    const cluster = await startCluster({ folder, size: 1 });
    const { node: learner, join } = await planLearner(cluster, 'late');
    const observer = new MemberObserver({ intervalMs: () => INTERVAL_MS, log: silentLog });
    const observe = (...urls: readonly string[]) =>
      observer.setEndpoints(urls.map((url) => ({ url, name: '', running: true })));
    const names = () => observer.state.value.rows.map(({ name }) => name).join();
    try {
      observe(...cluster.endpoints);
      await until('the voter has its name', () => names() === 'n1');
      await join();
      observe(learner.clientUrl, ...cluster.endpoints);
      await until('the learner has its name', () => names() === 'late,n1');
      expect(observer.state.value.rows.map(({ status }) => status?.isLearner)).toEqual([true, false]);
      expect(observer.state.value.leader?.name).toBe('n1');
    } finally {
      observer.dispose();
      await learner.kill();
      await cluster.dispose();
    }
  });

  it('do not include a learner that runs on after the cluster began anew with the same IDs', async () => {
    const cluster = await startCluster({ folder, size: 1 });
    const { node: learner, join } = await planLearner(cluster, 'left');
    const observer = new MemberObserver({ intervalMs: () => INTERVAL_MS, log: silentLog });
    const row = () => observer.state.value.rows[0];
    let wasUnlisted = false;
    observer.state.onChange(() => (wasUnlisted ||= row()?.isUnlisted === true));
    try {
      const urls = [learner.clientUrl, ...cluster.endpoints];
      observer.setEndpoints(urls.map((url) => ({ url, name: '', running: true })));
      await join();
      await until('the learner has its name', () => row()?.name === 'left');
      expect(wasUnlisted).toBe(false);

      const voter = cluster.node('n1');
      await voter.kill();
      await rm(voter.dataFolder, { recursive: true });
      voter.start();
      await until(
        () => `it is no member: ${JSON.stringify(observer.state.value)}`,
        () => row()?.isUnlisted,
      );
      // Its own answer does not show it.
      expect(row()).toMatchObject({
        failure: null,
        status: { leader: observer.state.value.leader?.memberId },
      });
    } finally {
      observer.dispose();
      await learner.kill();
      await cluster.dispose();
    }
  });
});

describe('an observer', () => {
  it('changes its value only when something in it changed, and is quiet when disposed of', async () => {
    const cluster = await startCluster({ size: 1 });
    const observer = new MemberObserver({ intervalMs: () => 60_000, log: silentLog });
    try {
      const [url = ''] = cluster.endpoints;
      observer.setEndpoints([{ url, name: 'n1', running: true }]);
      await until('a leader', () => observer.state.value.leader);
      await until('nothing is new', async () => {
        const { value } = observer.state;
        for (let times = 0; times < 20; times++) await observer.refresh('n1');
        return observer.state.value === value;
      });
      await cluster.etcdctl(['put', 'a', '1']);
      await observer.refresh('n1');
      const { value } = observer.state;
      expect(value.rows[0]?.status?.revision).toBe('2');

      observer.dispose();
      await cluster.node('n1').kill();
      await observer.refresh();
      expect(observer.state.value).toBe(value);
    } finally {
      observer.dispose();
      await cluster.dispose();
    }
  });

  it('leaves a member alone that keeps its status from the user: asking it fast would tell no more', async () => {
    const member = await memberWithoutStatus();
    let now = 0;
    const observer = new MemberObserver({ intervalMs: () => 60_000, log: silentLog, clock: () => now });
    try {
      observer.setEndpoints([{ url: member.url, name: 'n1', running: true }]);
      await until('it is refused', () => observer.state.value.rows[0]?.failure?.code === 'PERMISSION_DENIED');
      // The fast polling after a change of what runs is over.
      now = 5000;
      await observer.refresh();
      const [asked, since] = [member.asked(), performance.now()];
      await until('some time has passed', () => performance.now() - since > 300);
      expect(member.asked()).toBe(asked);
    } finally {
      observer.dispose();
      member.dispose();
    }
  });

  it('goes on telling when members answered, and how fast, after the clock was set back', async () => {
    const server = await LyingServer.start([]);
    const observer = new MemberObserver({ intervalMs: () => 100, log: silentLog });
    const at = () => observer.state.value.rows[0]?.at ?? null;
    vi.useFakeTimers({ toFake: ['Date'] });
    try {
      observer.setEndpoints([{ url: server.endpoint, name: 'n1', running: true }]);
      const first = await until('it has answered', at);
      vi.setSystemTime(Date.parse(first) - 3_600_000);
      await until('the answers of the new time are told', () => (at() ?? first) < first);
    } finally {
      vi.useRealTimers();
      observer.dispose();
      await server.stop();
    }
  });

  it('takes no proxy for the only member of the cluster behind it', async () => {
    const { memberList } = Cluster.method;
    const member = { ID: 1n, name: 'n1' };
    const proxy = { name: 'proxy', clientURLs: ['http://10.0.0.1:2379'] };
    const lists = [[proxy], [member, { ...member, ID: 2n, name: 'n2' }]];
    const server = await LyingServer.start([
      [
        memberList,
        (reply) => {
          reply.send(encoded(memberList.output, { members: lists.shift() ?? [] }));
          reply.end();
        },
      ],
    ]);
    const channel = new EtcdChannel(server.endpoint);
    let now = 0;
    const known = new KnownMembers(() => now, vi.fn(), silentLog);
    try {
      await known.learn(channel);
      expect([known.list, known.names.size]).toEqual([null, 0]);
      now = 60_000;
      await known.learn(channel);
      expect(known.list?.map(({ name }) => name)).toEqual(['n1', 'n2']);
    } finally {
      channel.dispose();
      await server.stop();
    }
  });

  it('says what is wrong with an endpoint that is no URL, and observes the others', async () => {
    const observer = new MemberObserver({ intervalMs: () => 60_000, log: silentLog });
    observer.setEndpoints([{ url: 'nowhere', name: 'n1', running: true }]);
    try {
      expect(observer.state.value.rows).toMatchObject([{ name: 'n1', failure: { code: 'BAD_INPUT' } }]);
      await observer.refresh();
      observer.setEndpoints([]);
      expect(observer.state.value).toEqual({
        rows: [],
        leader: null,
        clusters: null,
        list: null,
        isProxied: false,
      });
    } finally {
      observer.dispose();
    }
  });
});

/** Answers like etcd 3.5.28 and later 3.5 to a user without the role root. */
async function memberWithoutStatus() {
  const server = new Server();
  let asked = 0;
  const bytes = (data: Buffer) => data;
  const path = '/etcdserverpb.Maintenance/Status';
  const method = { path, requestStream: false, responseStream: false } as const;
  const codec = {
    requestSerialize: bytes,
    requestDeserialize: bytes,
    responseSerialize: bytes,
    responseDeserialize: bytes,
  };
  server.addService(
    { status: { ...method, ...codec } },
    {
      status: (_: unknown, answer: sendUnaryData<Buffer>) => {
        asked++;
        answer({ code: status.PERMISSION_DENIED, details: 'etcdserver: permission denied' });
      },
    },
  );
  const port = await new Promise<number>((resolve, reject) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (error, bound) =>
      error ? reject(error) : resolve(bound),
    ),
  );
  return {
    url: `http://127.0.0.1:${port}`,
    asked: () => asked,
    dispose: () => server.forceShutdown(),
  };
}

interface EtcdctlStatus {
  readonly Endpoint: string;
  readonly Status: {
    readonly header: Readonly<Record<'cluster_id' | 'member_id' | 'revision', string>>;
    readonly version: string;
    readonly storageVersion?: string;
    readonly dbSize: string;
    readonly dbSizeInUse: string;
    readonly dbSizeQuota?: string;
    readonly leader: string;
    readonly isLearner?: boolean;
    readonly raftTerm: string;
    readonly raftIndex: string;
    readonly raftAppliedIndex: string;
    readonly errors?: readonly string[];
    readonly downgradeInfo?: { readonly enabled?: boolean; readonly targetVersion?: string };
  };
}

/** The output of `etcdctl endpoint status -w json` as the contract has it. etcdctl omits zeros. */
async function etcdctlStatuses(cluster: TestCluster): Promise<unknown[]> {
  const output = await cluster.etcdctl(['endpoint', 'status', '-w', 'json']);
  // Its 64-bit numbers are too large for JavaScript.
  const statuses = JSON.parse(output.replace(/":(\d+)/g, '":"$1"')) as EtcdctlStatus[];
  return statuses.map(({ Endpoint, Status: status }) => {
    const newer = !/^3\.[45]\./.test(status.version);
    return {
      endpoint: Endpoint,
      clusterId: BigInt(status.header.cluster_id).toString(16),
      memberId: BigInt(status.header.member_id).toString(16),
      version: status.version,
      storageVersion: newer ? (status.storageVersion ?? '') : null,
      dbSize: Number(status.dbSize),
      dbSizeInUse: Number(status.dbSizeInUse),
      dbSizeQuota: newer ? Number(status.dbSizeQuota) : null,
      leader: BigInt(status.leader).toString(16),
      isLearner: status.isLearner ?? false,
      raftTerm: status.raftTerm,
      raftIndex: status.raftIndex,
      raftAppliedIndex: status.raftAppliedIndex,
      revision: status.header.revision,
      errors: status.errors ?? [],
      downgrade: newer
        ? {
            enabled: status.downgradeInfo?.enabled ?? false,
            target: status.downgradeInfo?.targetVersion ?? '',
          }
        : null,
    };
  });
}

it('members that all advertise one address are told apart, and are asked at their endpoints', async () => {
  const flags = ['--advertise-client-urls=http://127.0.0.1:1'];
  const cluster = kept(await startCluster({ size: 3, flags }));
  const observer = kept(new MemberObserver({ intervalMs: () => INTERVAL_MS, log: silentLog }));
  observer.setEndpoints(cluster.endpoints.map((url) => ({ url, name: '', running: true })));
  await expect
    .poll(() => observer.state.value.rows.map(({ name, endpoint, failure }) => [name, endpoint, failure]), {
      timeout: 20_000,
    })
    .toEqual(cluster.nodes.map(({ name, clientUrl }) => [name, clientUrl, null]));
  expect(votersOf(observer.state.value)).toHaveLength(3);
});
