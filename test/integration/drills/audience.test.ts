import { call } from '@orpc/server';
import { describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { localArea } from '../../../src-main/local/area';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { headlessHost } from '../../../src-main/hosting/headless-host';
import { withServices } from '../../support/drills';
import { etcdFolders } from '../../support/etcd/etcd';
import { allNodes, plan } from '../../support/local-clusters';

describe.each(etcdFolders().slice(-1))('on etcd $version', (etcd) => {
  it('the audience gets neither the flags of a cluster nor the log of a node that ended', () =>
    withServices(etcd, async (services) => {
      const { clusters } = services;
      const one = plan(1);
      const id = await clusters.create({
        ...one,
        tuning: { ...one.tuning, extraFlags: ['--max-txn-ops=200'] },
      });
      await allNodes(clusters, id, 'up');
      await clusters.killNode(id, 'n1');
      await allNodes(clusters, id, 'crashed');
      const { watch } = localArea(
        { ...services, host: headlessHost('', false) },
        implementer(silentLog).local,
      ).router;
      const seen = async (isAudience: boolean) => {
        const stream = await call(watch, {}, { ...callContext({ isAudience }), path: ['local', 'watch'] });
        const text = JSON.stringify(await stream.next());
        await stream.return(undefined);
        return ['crashed', 'max-txn-ops', '"tail":["'].map((part) => text.includes(part));
      };
      expect(await seen(false)).toEqual([true, true, true]);
      expect(await seen(true)).toEqual([true, false, false]);
    }));
});
