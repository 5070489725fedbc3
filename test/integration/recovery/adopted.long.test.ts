import { expect, it } from 'vitest';
import { defaultTuning } from '../../../src-shared/contract/local';
import { etcdFolders } from '../../support/etcd/etcd';
import { leader, LocalFixture, plan } from '../../support/local-clusters';
import { watchElections } from '../../support/elections';
import { forTest } from '../../support/for-test';

it.each(etcdFolders())(
  'the next app tells of a recovered cluster no election of the one before, with etcd $version',
  async (etcd) => {
    const fixture = await forTest(LocalFixture.make(etcd));
    const first = await fixture.open();
    const tuning = { ...defaultTuning, heartbeatMs: 40, electionMs: 200 };
    const id = await first.create(plan(1, { tuning }));
    await leader(first, id);
    await first.stop(id);
    await first.recoverFrom(id, 'n1');
    await first.setKeepRunning(id, true);
    await first.close();

    const next = await fixture.open();
    await next.setKeepRunning(id, false);
    await leader(next, id);
    const election = await watchElections(next, id)('n1');
    const { term } = next.observer(id).state.value.leader ?? {};
    expect(election).toMatchObject({ leader: 'n1', term, lost: null });
  },
);
