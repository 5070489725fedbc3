import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type IncomingHttpHeaders, type RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConnectionDraft } from '@shared/contract/connections';
import { FIGURES } from '@shared/contract/metrics';
import { expect, it } from 'vitest';
import { fetchScrape } from '../../src-main/etcd/metrics/fetch';
import { plainSecurity } from '../../src-main/etcd/tls/security';
import { figuresOf } from '../../src-main/metrics/figures';
import { type MemberMetrics, Scraper } from '../../src-main/metrics/scraper';
import { draftOf, noTls } from '../support/connection-draft';
import { scenarioEtcds, startCluster } from '../support/etcd/etcd';
import { enableAuth, startTlsCluster } from '../support/etcd/secured';
import { kept } from '../support/for-test';
import { freePorts } from '../support/ports';
import { routedConnections } from '../support/routed';
import { TestSshd } from '../support/routes/sshd';
import { until } from '../support/until';

/** Saves a connection, and returns a function that scrapes its members. */
async function scraping(draft: ConnectionDraft, ...hosts: readonly TestSshd[]) {
  const { remotes } = routedConnections(...hosts);
  const id = await remotes.save(null, draft);
  const scraper = kept(
    new Scraper({
      client: () => remotes.client(id),
      members: () => remotes.members(id),
      addresses: () => remotes.recordOf(id)?.metricsUrls ?? [],
    }),
  );
  return async () => (await scraper.scrape()).members;
}

async function serving(listener: RequestListener): Promise<string> {
  const [port = 0] = await freePorts(1);
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  kept({ dispose: () => void server.close().closeAllConnections() });
  return `http://127.0.0.1:${port}`;
}

const outcomes = (members: readonly MemberMetrics[]) =>
  Object.fromEntries(members.map(({ name, latest, problem }) => [name, problem?.kind ?? (latest && 'read')]));

it.each(scenarioEtcds())(
  'reads every figure of etcd $version, and none across a restart',
  async ({ folder }) => {
    const cluster = kept(await startCluster({ folder, size: 1, flags: ['--unsafe-no-fsync=false'] }));
    const scrape = await scraping(draftOf(cluster.endpoints));
    const latest = async () => (await scrape())[0]?.latest;
    await cluster.etcdctl(['put', 'a', '1']);
    const first = await until('a scrape', latest);
    await cluster.etcdctl(['put', 'a', '2']);
    await until('all figures but the round trip', async () => {
      const figures = figuresOf(first, await until('a scrape', latest));
      return FIGURES.every((name) => name === 'peerRoundTrip' || typeof figures[name] === 'number');
    });

    await cluster.node('n1').kill();
    expect((await scrape())[0]?.problem).toMatchObject({ failure: { code: 'ENDPOINT_UNREACHABLE' } });
    cluster.node('n1').start();
    expect(figuresOf(first, await until('a scrape', latest))).toEqual({});
    expect((await scrape())[0]?.earlier.map(({ at }) => at)).not.toContain(first.at);
  },
);

it('gives the figures of a metrics address to the member that serves them, and to no other', async () => {
  const stranger = kept(await startCluster({ size: 1 }));
  const [n1, n2, n3] = await freePorts(3).then((ports) => ports.map((port) => `http://127.0.0.1:${port}`));
  const urls = [n1, n2, n3];
  const cluster = kept(
    await startCluster({ size: 3, flags: () => [`--listen-metrics-urls=${urls.shift()}`] }),
  );
  const metricsUrls = [n2 ?? '', ...stranger.endpoints];
  const scrape = await scraping(draftOf([cluster.node('n1').clientUrl], { metricsUrls }));
  const members = await until('all are listed', () => scrape().then((all) => all.length === 3 && all));
  expect(outcomes(members)).toEqual({ n1: 'read', n2: 'read', n3: 'no-address' });
  for (const { memberId, latest } of members) expect(latest?.memberId ?? memberId).toBe(memberId);
});

it('reads metrics with mutual TLS through SSH, and sends no password to a metrics address', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-metrics-'));
  kept({ dispose: () => rmSync(folder, { recursive: true }) });
  const { cluster, endpoint, ca, client } = await startTlsCluster(folder);
  await enableAuth(kept(cluster));
  const host = kept(await TestSshd.start());
  const seen: IncomingHttpHeaders[] = [];
  const other = await serving(({ headers }, answer) => {
    seen.push(headers);
    answer.writeHead(401).end();
  });
  const tls = { ...noTls, ca, certificate: client.certificate, key: client.key };
  const draft = draftOf([endpoint], {
    tls,
    route: host.route,
    user: 'alice',
    password: 'wonder land',
    metricsUrls: [other],
  });
  const scrape = await scraping(draft, host);
  expect(Object.values(outcomes(await scrape()))).toEqual(['read']);
  expect(seen.map((headers) => Object.keys(headers).sort())).toEqual([
    ['accept', 'accept-encoding', 'connection', 'host'],
  ]);
});

it.each<[string, RequestListener, object]>([
  ['has no such page', (_, answer) => answer.writeHead(404).end(), { kind: 'status', status: 404 }],
  [
    'redirects',
    (_, answer) => answer.writeHead(302, { location: '/other' }).end(),
    { kind: 'status', status: 302 },
  ],
  ['is another program', (_, answer) => answer.end('go_goroutines 8\n'), { kind: 'not-metrics' }],
  ['does not speak HTTP', ({ socket }) => socket.end('SSH-2.0\r\n'), { kind: 'not-metrics' }],
  [
    'stops in the middle',
    (_, answer) => answer.write('etcd_server_id{server_id="a1"} 1\n'),
    { kind: 'failed' },
  ],
])('says why there are no metrics when the server %s', async (_, listener, problem) => {
  const fetched = await fetchScrape(
    await serving(listener),
    { security: plainSecurity },
    1000,
    new AbortController().signal,
  );
  expect(fetched).toMatchObject({ problem });
});
