import { createPrivateKey } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CLIENT_KEY_PASSPHRASE } from '@shared/contract/connection-secrets';
import { expect, it, onTestFinished } from 'vitest';
import { draftOf, noTls } from '../../support/connection-draft';
import { withServices } from '../../support/drills';
import { firstEtcd } from '../../support/etcd/etcd';
import { startTlsCluster } from '../../support/etcd/secured';
import { forTest, kept } from '../../support/for-test';
import { startRouteProxy } from '../../support/routes/proxy-servers';
import { until } from '../../support/until';

const plan = {
  perSecond: 50,
  readPercent: 0,
  keys: 5,
  valueBytes: 64,
  clients: 2,
  minutes: 5,
  seed: 1,
  endpoints: null,
};

it.each(['socks5', 'http-proxy'] as const)(
  'a workload and a playground go through a %s route, with an encrypted key',
  async (kind) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-helpers-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { cluster, endpoint, ca, client } = await startTlsCluster(folder);
    kept(cluster);
    const encryption = { format: 'pem', type: 'pkcs8', cipher: 'aes-256-cbc', passphrase: 'sesame' } as const;
    writeFileSync(client.key, createPrivateKey(readFileSync(client.key)).export(encryption));
    const proxy = await forTest(startRouteProxy(kind, { user: 'ann', password: 'secret' }));
    const secrets = { ...proxy.secrets, [CLIENT_KEY_PASSPHRASE]: 'sesame' };
    const draft = draftOf([endpoint], { tls: { ...noTls, ca, ...client }, route: proxy.route, secrets });

    await withServices(firstEtcd(), async ({ remotes, workloads, patterns }) => {
      const connection = { kind: 'remote', id: await remotes.save(null, draft) } as const;
      const playgrounds = patterns.get(connection);
      await playgrounds.start('lock');
      await until(
        'a client works under the lock',
        () => playgrounds.playground('lock').state.resource.accepted > 0,
      );

      const workload = workloads.get(connection);
      const figures = () => workload.state.value.run?.figures;
      await workload.start(plan);
      await until('the workload writes', () => (figures()?.acknowledged ?? 0) > 20);

      // The endpoint itself still answers.
      await proxy.dispose();
      await until('the workload is cut off', () => (figures()?.silentMs ?? 0) > 1000);
      expect(JSON.stringify(workload.state.value)).not.toContain('PRIVATE KEY');
    });
  },
);
