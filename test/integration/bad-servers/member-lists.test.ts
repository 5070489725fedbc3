import { afterEach, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { Cluster } from '../../../src-main/etcd/gen/cluster_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { MemberObserver } from '../../../src-main/members/observer';
import { answering, encoded, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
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
