import { membersState } from '@shared/contract/members';
import * as v from 'valibot';
import { afterEach, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { Cluster } from '../../../src-main/etcd/gen/cluster_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { isLeaderLost } from '../../../src-main/members/leader';
import { MemberObserver } from '../../../src-main/members/observer';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

it('a member whose figures cannot be true is shown without them, and nobody waits for a leader', async () => {
  const { method } = Maintenance;
  const answer = encoded(method.status.output, {
    header: { memberId: 1n, clusterId: 1n, revision: -1n },
    version: '3.6.14',
    leader: 1n,
    dbSize: -1n,
    dbSizeInUse: 4096n,
    dbSizeQuota: -1n,
    raftTerm: 2n ** 64n - 1n,
    raftIndex: 5n,
    raftAppliedIndex: 900_000n,
  });
  const server = await LyingServer.start([
    [
      method.status,
      (reply) => {
        reply.send(answer);
        reply.end();
      },
    ],
  ]);
  ends.push(() => server.stop());
  const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog });
  ends.push(() => observer.dispose());
  observer.setEndpoints([{ url: server.endpoint, name: 'n1', running: true }]);
  const row = () => observer.state.value.rows[0];
  await until('it has answered', () => row()?.status !== null && row()?.failure === null);
  expect(row()?.status).toMatchObject({
    dbSize: null,
    dbSizeInUse: 4096,
    dbSizeQuota: -1,
    raftTerm: null,
    raftIndex: null,
    raftAppliedIndex: '900000',
    revision: null,
    impossible: [
      { figure: 'dbSize', said: '-1', why: 'negative' },
      { figure: 'raftTerm', said: '18446744073709551615', why: 'too-large' },
      { figure: 'raftIndex', said: '5', why: 'below-applied' },
      { figure: 'revision', said: '-1', why: 'negative' },
    ],
  });
  expect(observer.state.value.leader).toBeNull();
  expect(isLeaderLost(observer.state.value)).toBe(false);
  expect(v.is(membersState, observer.state.value)).toBe(true);
});

it('members that share a name are told apart by their IDs', async () => {
  const [{ status }, { memberList }] = [Maintenance.method, Cluster.method];
  const members = ['default', 'default', 'third'].map((name, at) => ({ ID: BigInt(at + 1) << 60n, name }));
  const servers = await Promise.all(
    members.map(({ ID }) =>
      LyingServer.start([
        [
          status,
          answering(encoded(status.output, { header: { memberId: ID, clusterId: 1n, revision: 1n } })),
        ],
        [memberList, answering(encoded(memberList.output, { members }))],
      ]),
    ),
  );
  const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog });
  ends.push(...servers.map((server) => () => server.stop()), () => observer.dispose());
  observer.setEndpoints(servers.map(({ endpoint }) => ({ url: endpoint, name: '', running: true })));
  await expect
    .poll(() => observer.state.value.rows.map(({ name }) => name))
    .toEqual(['default (100000)', 'default (200000)', 'third']);
});

describe('a member that is behind the others', () => {
  async function member(name: string, index: bigint, listed: string[], leader = 1n) {
    const [{ status }, { memberList }] = [Maintenance.method, Cluster.method];
    const members = listed.map((each, at) => ({ ID: BigInt(at + 1), name: each }));
    const header = { memberId: BigInt(listed.indexOf(name) + 1), clusterId: 1n, revision: 1n };
    const server = await LyingServer.start([
      [
        status,
        answering(encoded(status.output, { header, leader, raftIndex: index, raftAppliedIndex: index })),
      ],
      [memberList, answering(encoded(memberList.output, { members }))],
    ]);
    ends.push(() => server.stop());
    return { server, endpoint: { url: server.endpoint, name, running: true } };
  }

  it.each([
    { does: 'does not bring back its old member list', leader: 1n, isAlone: false, lists: ['n1,n2'] },
    { does: 'does not bring it back when it alone answers', leader: 0n, isAlone: true, lists: ['n1,n2'] },
    {
      does: 'is believed when it alone answers and has a leader, as after a restore',
      leader: 2n,
      isAlone: true,
      lists: ['n1,n2', 'n1,n2,removed'],
    },
  ])('$does', async ({ leader, isAlone, lists }) => {
    let skippedMs = 0;
    const clock = () => performance.now() + skippedMs;
    const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog, clock });
    ends.push(() => observer.dispose());
    const ahead = await member('n1', 9n, ['n1', 'n2']);
    const behind = await member('n2', 5n, ['n1', 'n2', 'removed'], leader);
    observer.setEndpoints([ahead.endpoint, behind.endpoint]);
    await until('the newer list is known', () => observer.state.value.list?.length === 2);
    if (isAlone) {
      await ahead.server.stop();
      await until('n1 is silent', () => observer.state.value.rows[0]?.failure);
    }
    const seen = new Set<string | undefined>(['n1,n2']);
    for (let round = 0; round < 20; round++) {
      skippedMs += 2000;
      await observer.refresh('n2');
      seen.add(observer.state.value.list?.map(({ name }) => name).join());
    }
    expect([...seen]).toEqual(lists);
  });
});
