import { healthOf } from '@shared/health/health';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { LiveValue } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import { tryAddresses } from '../../../src-main/members/addresses';
import { ConnectionsOverview } from '../../../src-main/members/overview';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { remoteOf } from '../../support/etcd/remote';
import { membershipOf, planMember } from '../../support/etcd/remote-membership';
import { until } from '../../support/until';

describe('the members of a remote cluster', () => {
  let cluster: TestCluster;
  beforeAll(async () => {
    cluster = await startCluster({ size: 3 });
  });
  afterAll(() => cluster.dispose());

  function connect(endpoints = cluster.endpoints) {
    const remote = remoteOf(endpoints);
    onTestFinished(() => remote.dispose());
    const { members } = remote;
    const health = async () => healthOf(await members.current());
    const memberNamed = async (name: string) => (await health()).members.find((each) => each.name === name);
    return {
      members,
      health,
      memberNamed,
      idOf: async (name: string) => (await memberNamed(name))?.id ?? '',
    };
  }

  it('can each lead, but only a leader that has an endpoint hands over', async () => {
    const all = connect();
    await membershipOf(all.members).moveLeader(await all.idOf('n1'));
    await until('n1 leads', async () => (await all.health()).leader?.name === 'n1');
    const follower = connect([cluster.node('n2').clientUrl]);
    await until('n2 knows it', async () => (await follower.health()).leader?.name === 'n1');
    await expect(membershipOf(follower.members).moveLeader(await all.idOf('n3'))).rejects.toMatchObject({
      code: 'LEADER_NOT_ASKED',
      data: { member: 'n1' },
    });
  });

  it('are not changed in another cluster than the one that was shown', async () => {
    const { members, idOf } = connect();
    await expect(membershipOf(members, [], 'abc').remove(await idOf('n3'))).rejects.toMatchObject({
      code: 'OTHER_CLUSTER',
    });
  });

  it('take in a learner that starts with the given flags, promote it, and remove it while it leads', async () => {
    const before = connect();
    const log: string[] = [];
    const { peerUrl, start } = await planMember(cluster, 'n4');
    const { memberId, flags } = await membershipOf(before.members, log).add('n4', [peerUrl]);
    await until('it is listed', () => before.memberNamed(memberId));
    expect(await before.memberNamed(memberId)).toMatchObject({ role: 'unstarted', isVoter: false });
    expect(await membershipOf(before.members).startFlags(memberId, 'n4')).toEqual(flags);
    await expect(membershipOf(before.members).promote(memberId)).rejects.toMatchObject({
      code: 'LEARNER_BEHIND',
    });

    const node = start(flags);
    onTestFinished(() => node.kill());
    const { members, health, memberNamed } = connect([...cluster.endpoints, node.clientUrl]);
    const membership = membershipOf(members, log);
    await until('it learns', async () => (await memberNamed('n4'))?.role === 'learner');
    await membership.promote(memberId);
    await until('it votes', async () => (await memberNamed('n4'))?.role === 'follower');
    await membership.moveLeader(memberId);
    await until('it leads', async () => (await health()).leader?.name === 'n4');
    await membership.remove(memberId);
    expect(await cluster.etcdctl(['member', 'list'])).not.toContain('n4');
    expect(log).toEqual(['member add', 'member promote', 'move-leader', 'move-leader', 'member remove']);
  });

  it('get other peer URLs, but not those of another member', async () => {
    const { members, idOf } = connect();
    const [membership, id, own] = [membershipOf(members), await idOf('n3'), cluster.node('n3').peerUrl];
    await expect(membership.update(id, [cluster.node('n2').peerUrl])).rejects.toMatchObject({
      code: 'PEER_URL_TAKEN',
      data: { member: 'n2' },
    });
    const second = own.replace('127.0.0.1', 'localhost');
    await membership.update(id, [own, second]);
    await until('etcdctl lists it', async () => (await cluster.etcdctl(['member', 'list'])).includes(second));
  });

  it('are all shown through one endpoint, and their addresses tell which of them is dead', async () => {
    await cluster.node('n3').kill();
    const { members, health } = connect([cluster.node('n1').clientUrl]);
    await until('a survivor leads', async () => ['n1', 'n2'].includes((await health()).leader?.name ?? ''));
    expect(await health()).toMatchObject({ up: 1, total: 3, unasked: 2, isWhole: false });
    const tried = new Map(
      (await tryAddresses(members)).map(({ endpoint, outcome }) => [endpoint, outcome.kind]),
    );
    expect(cluster.endpoints.map((endpoint) => tried.get(endpoint))).toEqual([
      undefined,
      'answers',
      'failed',
    ]);
  });

  it('are summed up beside those of other connections, without being polled', async () => {
    const endpoints = {
      one: cluster.endpoints.slice(0, 1),
      all: cluster.endpoints,
      dead: cluster.endpoints.slice(2),
    };
    const sources = new Map(Object.entries(endpoints).map(([id, each]) => [id, connect(each).members]));
    const members = (id: string) => sources.get(id) ?? expect.unreachable();
    const overview = new ConnectionsOverview({
      remotes: { state: new LiveValue({ connections: [...sources.keys()].map((id) => ({ id })) }), members },
      clusters: { state: new LiveValue({ clusters: [], unreadable: [] }) },
      connections: { members: () => expect.unreachable() },
      log: silentLog,
    });
    onTestFinished(() => overview.dispose());
    await until('all are asked', () => overview.state.value.length === 3);
    expect(overview.state.value.map(({ glance }) => glance)).toMatchObject([
      { up: 1, total: 3, unasked: 2, alarms: [], leader: expect.stringMatching(/^n[12]$/) as unknown },
      { up: 2, total: 3, unasked: 0, dbSize: expect.any(Number) as unknown },
      { outage: 'unreachable', versions: [] },
    ]);
    expect(members('all').state.value.rows).toEqual([]);
  });

  it('keep a voter that the quorum needs, and let the dead one go', async () => {
    const { members, health, idOf } = connect();
    await expect(membershipOf(members).remove(await idOf('n2'))).rejects.toMatchObject({
      code: 'QUORUM_NEEDS_MEMBER',
      data: { member: 'n2', left: 1, needed: 2 },
    });
    await membershipOf(members).remove(await idOf('n3'));
    await until('two are all', async () => (await health()).isWhole);
  });
});
