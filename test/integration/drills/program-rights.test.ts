import { call } from '@orpc/server';
import type { DrillOrder } from '@shared/contract/drills';
import { expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { drillsArea } from '../../../src-main/drills/area';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { scriptOf, withServices } from '../../support/drills';
import { firstEtcd } from '../../support/etcd/etcd';

const as = (isAudience: boolean, name: string) => ({
  ...callContext({ isAudience }),
  path: ['drills', name],
});

it('a command needs a host with a terminal, and the audience does not see its drill', () =>
  withServices(firstEtcd(), async (services) => {
    const areaWith = (terminal: boolean) =>
      drillsArea({ ...services, host: { terminal } }, implementer(silentLog).drills).router;
    const order: DrillOrder = {
      script: await scriptOf('kill-leader'),
      nodes: 3,
      etcdPath: null,
      isStepwise: false,
      program: { kind: 'shell', command: 'echo secret', folder: services.dataFolder },
    };
    await expect(call(areaWith(false).start, order, as(false, 'start'))).rejects.toMatchObject({
      code: 'TERMINAL_OFF',
    });

    const { start, watch, close } = areaWith(true);
    await call(start, order, as(false, 'start'));
    const seen = async (isAudience: boolean) => {
      const stream = await call(watch, {}, as(isAudience, 'watch'));
      const { value } = await stream.next();
      await stream.return(undefined);
      return value;
    };
    expect(await seen(false)).toMatchObject({ run: { program: { command: 'echo secret' } } });
    expect(await seen(true)).toEqual({ run: null });
    await call(close, undefined, as(false, 'close'));
    expect(services.clusters.state.value.clusters).toEqual([]);
  }));
