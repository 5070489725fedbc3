import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../base/log';
import { EtcdClient } from '../etcd/client/client';
import { Connections } from './connections';

const [down, running] = ['http://127.0.0.1:1', 'http://127.0.0.1:2'];

function unused(): never {
  throw new Error('not part of this test');
}

it('gives the address of a local node that is down only to a caller that asks for all', async () => {
  const client = new EtcdClient({ endpoints: [running], log: silentLog });
  onTestFinished(() => client.dispose());
  const others = { has: unused, members: unused, shell: unused };
  const connections = new Connections(
    {
      ...others,
      client: () => client,
      spec: () => ({ endpoints: [down, running], user: null, tls: null }),
    },
    {
      ...others,
      client: unused,
      spec: unused,
      isSnapshot: unused,
      originOf: unused,
      state: {
        get value() {
          return unused();
        },
        onChange: unused,
      },
    },
  );
  const local = { kind: 'local', cluster: 'demo' } as const;
  expect((await connections.spec(local)).endpoints).toEqual([running]);
  expect((await connections.specOfAll(local)).endpoints).toEqual([down, running]);
});
