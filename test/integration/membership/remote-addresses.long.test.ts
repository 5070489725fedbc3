import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { healthOf } from '@shared/health/health';
import { describe, expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { ObservedMembers } from '../../../src-main/connections/observed-members';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { tryAddresses } from '../../../src-main/members/addresses';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { remoteOf } from '../../support/etcd/remote';
import { membershipOf } from '../../support/etcd/remote-membership';
import { enableAuth } from '../../support/etcd/secured';
import { freePorts } from '../../support/ports';
import { startRouteProxy } from '../../support/routes/proxy-servers';
import { until } from '../../support/until';

function observe(endpoint: string, user: { name: string; password: string } | null): ObservedMembers {
  const credentials = openCredentials({ user, tls: null });
  const members = new ObservedMembers({
    endpoints: [endpoint],
    credentials,
    intervalMs: () => 1000,
    log: silentLog,
  });
  onTestFinished(() => members.dispose());
  return members;
}

/** Passes `port` on to `target`, and returns all that clients have sent. */
async function tap(port: number, target: number): Promise<() => string> {
  let sent = '';
  const server = createServer((client) => {
    const upstream = connect(target, '127.0.0.1');
    client.on('data', (data) => (sent += data.toString('latin1')));
    for (const socket of [client, upstream]) socket.on('error', () => undefined);
    client.pipe(upstream).pipe(client);
  }).listen(port, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return () => sent;
}

it('the addresses of other members are tried through the route of the connection', async () => {
  const [cluster, proxy] = await Promise.all([startCluster({ size: 2 }), startRouteProxy('socks5')]);
  const remote = remoteOf(cluster.endpoints.slice(0, 1), { route: proxy.route, roundTripMs: 2000 });
  onTestFinished(async () => {
    await remote.dispose();
    await Promise.all([cluster.dispose(), proxy.dispose()]);
  });
  expect(await tryAddresses(remote.members)).toMatchObject([{ outcome: { kind: 'answers' } }]);
  await until('the proxy has logged it', () =>
    proxy.output().includes(new URL(cluster.node('n2').clientUrl).host),
  );
});

describe.each(etcdFolders())('the addresses of other members, etcd $version', ({ folder }) => {
  /** Two members that both advertise one port, which leads to the second. */
  async function tappedCluster() {
    const [port = 0] = await freePorts(1);
    const cluster = await startCluster({
      folder,
      size: 2,
      flags: [`--advertise-client-urls=http://127.0.0.1:${port}`],
    });
    onTestFinished(() => cluster.dispose());
    const sent = await tap(port, Number(new URL(cluster.node('n2').clientUrl).port));
    return { cluster, sent };
  }

  it('are tried without the password, and a user who is not root sees the members but cannot change them', async () => {
    const { cluster, sent } = await tappedCluster();
    await enableAuth(cluster);
    const members = observe(cluster.node('n1').clientUrl, { name: 'alice', password: 'wonder land' });
    await until('n2 is unknown', async () => healthOf(await members.current()).unasked === 1);
    const [tried] = await tryAddresses(members);
    expect(tried?.outcome).toEqual({ kind: 'answers' });
    expect(sent()).not.toBe('');
    expect(sent()).not.toMatch(/wonder land|alice/);
    await expect(
      membershipOf(members).update(tried?.memberId ?? '', [cluster.node('n2').peerUrl]),
    ).rejects.toMatchObject({
      code: 'PERMISSION_DENIED',
    });
  });

  it('are not taken for a member when another etcd answers there', async () => {
    const { cluster } = await tappedCluster();
    const members = observe(cluster.node('n2').clientUrl, null);
    expect(await tryAddresses(members)).toMatchObject([{ outcome: { kind: 'other' } }]);
    expect((await members.current()).clusters).toBeNull();
  });
});
