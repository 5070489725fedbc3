import { call } from '@orpc/server';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { EtcdClient } from '../../src-main/etcd/client/client';
import { implementer } from '../../src-main/rpc/implementer';
import { callContext } from '../../src-main/rpc/open-streams';
import { etcdctlArea } from '../../src-main/etcdctl/area';
import { CommandLog } from '../../src-main/etcdctl/command-log';

const [first, second] = ['http://127.0.0.1:1', 'http://127.0.0.1:2'] as const;
const key = Buffer.from('k');
const of = { key, value: key, createRevision: '2', modRevision: '2', version: '1', lease: null };

it.each([
  ['a node that runs', [second], second],
  ['the first node when none runs', [], first],
])('a curl line for a local cluster goes to %s', async (_, running, expected) => {
  const client = new EtcdClient({ endpoints: running, log: silentLog });
  onTestFinished(() => client.dispose());
  const connections = {
    client: () => client,
    specOfAll: () => Promise.resolve({ endpoints: [first, second], user: null, tls: null }),
  };
  const { router } = etcdctlArea({ commands: new CommandLog(), connections }, implementer(silentLog).etcdctl);
  const connection = { kind: 'local', cluster: 'demo' } as const;
  const { text } = await call(router.keyAs, { form: 'curl', connection, of }, callContext());
  expect(text).toContain(`${expected}/v3/kv/put`);
});
