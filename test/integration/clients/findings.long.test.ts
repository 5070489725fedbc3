import { failsDrill } from '@shared/contract/client-findings';
import { describe, expect, it } from 'vitest';
import { ViewedCluster } from '../../support/clients/viewed-cluster';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import {
  accused,
  killFirstNode,
  readyProgram,
  readyPrograms,
  runProgram,
  runUntilTestEnds,
} from '../../support/findings/program';

/** Three nodes, of which the first leads. */
async function ledByFirst(): Promise<ViewedCluster> {
  const viewed = await ViewedCluster.start(3);
  const node = (await viewed.local()).nodes[0]?.name ?? '';
  if ((await viewed.whole()) !== node)
    await viewed.engine.local.moveLeader({ cluster: viewed.cluster, node });
  await expect.poll(() => viewed.whole()).toBe(node);
  return viewed;
}

/** Writes keys through the nodes that are left, once they have a leader. */
async function write(viewed: ViewedCluster, ...keys: readonly string[]) {
  const etcdctl = etcdctlAt(viewed.programs, (await viewed.endpoints()).slice(1));
  await expect.poll(() => etcdctl('get', '/none').catch(() => null)).toBe('');
  for (const key of keys) await etcdctl('put', key, 'value');
  return etcdctl;
}

describe('findings about real programs', () => {
  it('a watch that does not come back after the leader is killed', async () => {
    const viewed = await ledByFirst();
    await viewed.open();
    const correct = await readyPrograms(
      viewed,
      ...[
        'library-watch',
        'cancels-its-watch',
        'cancels-its-stream',
        'closes-its-client',
        'exits-with-its-watch',
      ],
    );
    const naive = await readyProgram(viewed, 'watches-once');
    const member = await killFirstNode(viewed);
    await write(viewed, '/app/a');

    const finding = await naive.earned('watch-lost');
    expect(finding.evidence).toMatchObject({ member, cause: 'lost', revision: '1' });
    expect(failsDrill(finding)).toBe(true);
    expect(await accused(correct, 'watch-lost', 'missed-revisions')).toEqual([]);
  });

  it('a lease that is not renewed after the leader is killed', async () => {
    const viewed = await ledByFirst();
    await viewed.open();
    const correct = await readyPrograms(viewed, 'renews-elsewhere', 'revokes-elsewhere', 'library-lease');
    const naive = await readyProgram(viewed, 'renews-on-one-stream');
    await killFirstNode(viewed);
    const etcdctl = await write(viewed);
    for (const program of correct) program.goOn();

    const { evidence } = await naive.earned('lease-not-renewed');
    expect(evidence).toMatchObject({ ttl: 8, isAfterFailure: true });
    await expect.poll(() => etcdctl('lease', 'list')).toContain('found 2 leases');
    expect(await etcdctl('lease', 'list')).not.toContain('lease' in evidence ? evidence.lease : '');
    expect(await accused(correct, 'lease-not-renewed')).toEqual([]);
  });

  it('a program that knows one member', async () => {
    const viewed = await ledByFirst();
    await viewed.open();
    const correct = await runProgram(viewed, 'all-endpoints');
    await correct.seen();
    const naive = await runProgram(viewed, 'one-endpoint');
    expect((await naive.earned('one-member')).evidence).toMatchObject({ members: 3, strandedAt: null });

    await killFirstNode(viewed);
    await expect
      .poll(() => naive.findings('one-member'))
      .toMatchObject([{ evidence: { strandedAt: expect.any(String) as unknown } }]);
    expect(await accused([correct], 'one-member')).toEqual([]);
  });

  it('a program that polls, in a cluster of one', async () => {
    const viewed = await ViewedCluster.start(1);
    await viewed.open();
    const correct = await Promise.all(
      ['polls-and-watches', 'counts', 'pages'].map((name) => runProgram(viewed, name)),
    );
    for (const program of correct) await program.seen();
    const naive = await runProgram(viewed, 'polls');

    expect((await naive.earned('polling')).evidence).toMatchObject({
      keys: { kind: 'key', key: '/app/mode' },
    });
    expect(await accused(correct, 'polling', 'one-member')).toEqual([]);
  });

  it('etcdctl and etcd3 are not accused through a kill, a stop, a pause and a time without quorum', async () => {
    const viewed = await ledByFirst();
    await viewed.open();
    const { engine, cluster } = viewed;
    const endpoints = await viewed.endpoints();
    const etcdctl = etcdctlAt(viewed.programs, endpoints);
    const [, lease = ''] = (await etcdctl('lease', 'grant', '30')).split(' ');
    for (const args of [
      ['watch', '--prefix', '/app/'],
      ['lease', 'keep-alive', lease],
      ['lock', '--ttl=30', '/lock'],
    ]) {
      const { pid } = runUntilTestEnds(viewed.etcdctl, [`--endpoints=${endpoints.join(',')}`, ...args]);
      await viewed.client((client) => client.process?.pid === pid && client.watches + client.leases > 0);
    }
    await readyProgram(viewed, 'library-watch');
    const [first = '', second = '', third = ''] = (await viewed.local()).nodes.map(({ name }) => name);
    const whole = async () => {
      await viewed.whole();
      await etcdctl('put', '/app/a', 'value');
    };

    await engine.local.killNode({ cluster, node: first });
    await write(viewed, '/app/a');
    await engine.local.startNode({ cluster, node: first });
    await whole();
    await engine.local.restartNode({ cluster, node: second });
    await whole();
    await engine.local.pauseNode({ cluster, node: third });
    await engine.local.killNode({ cluster, node: first });
    await engine.local.killNode({ cluster, node: second });
    await engine.local.resumeNode({ cluster, node: third });
    for (const node of [first, second]) await engine.local.startNode({ cluster, node });
    await whole();

    // A program that begins now and earns its finding shows that the others have had their time.
    const naive = await readyProgram(viewed, 'watches-once');
    await killFirstNode(viewed);
    const { process } = await naive.earned('watch-lost');
    const { findings } = await viewed.state();
    expect(findings.filter(failsDrill).map((finding) => finding.process)).toEqual([process]);
  });

  it('a view that is opened after the failover still finds what was lost', async () => {
    const viewed = await ledByFirst();
    const [lost, late, rereads] = await Promise.all([
      runProgram(viewed, 'watches-once'),
      runProgram(viewed, 'resumes-from-now'),
      runProgram(viewed, 'watches-then-reads'),
    ]);
    for (const program of [lost, late, rereads]) await program.said('ready');
    await killFirstNode(viewed);
    await write(viewed, '/app/a');
    for (const program of [rereads, late]) {
      program.goOn();
      await program.said('ready', 2);
    }

    await viewed.open();
    await lost.earned('watch-lost');
    expect((await late.earned('missed-revisions')).evidence).toMatchObject({
      missed: { first: '2', last: '2' },
    });
    expect(await accused([rereads], 'watch-lost', 'missed-revisions')).toEqual([]);
  });

  it('a gap whose history is compacted is only advice', async () => {
    const viewed = await ledByFirst();
    await viewed.open();
    const naive = await readyProgram(viewed, 'resumes-from-now');
    await killFirstNode(viewed);
    const etcdctl = await write(viewed, '/app/a', '/other', '/other');
    await etcdctl('compact', '4');
    naive.goOn();

    const finding = await naive.earned('missed-revisions');
    expect(finding.evidence).toMatchObject({ revision: '1', resumedAt: '5', missed: null });
    expect(failsDrill(finding)).toBe(false);
  });
});
