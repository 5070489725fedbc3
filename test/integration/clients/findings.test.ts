import { expect, it } from 'vitest';
import { ViewedCluster } from '../../support/clients/viewed-cluster';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { accused, killFirstNode, readyProgram, readyPrograms } from '../../support/findings/program';

it('names the revisions that a program missed in a failover, and accuses none that resumed correctly', async () => {
  const viewed = await ViewedCluster.start(3);
  await viewed.open();
  const etcdctl = etcdctlAt(viewed.programs, (await viewed.endpoints()).slice(1));
  const [naive, correct] = await Promise.all([
    readyProgram(viewed, 'resumes-from-now'),
    readyPrograms(
      viewed,
      'resumes-from-revision',
      'reads-then-watches',
      'watches-then-reads',
      'reads-in-a-transaction',
    ),
  ]);
  await etcdctl('put', '/app/seen', 'at revision 2');

  await killFirstNode(viewed);
  await expect.poll(() => etcdctl('get', '/app/seen').catch(() => '')).toContain('revision 2');
  for (const key of ['/other', '/app/a', '/app/b', '/other'])
    await etcdctl('put', key, 'at revisions 3 to 6');
  for (const program of [...correct, naive]) {
    await program.said('lost');
    program.goOn();
    await program.said('ready', 2);
  }

  expect((await naive.earned('missed-revisions')).evidence).toMatchObject({
    keys: { kind: 'prefix', key: '/app/' },
    isFromNow: true,
    resumedAt: '7',
    missed: { first: '4', last: '5', changes: 2, isPartial: false },
  });
  expect(await accused(correct, 'missed-revisions', 'watch-lost')).toEqual([]);
});
