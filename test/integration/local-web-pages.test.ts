import { appendFileSync, readdirSync, readFileSync, readlinkSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { defaultTuning } from '../../src-shared/contract/local';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import * as listening from '../../src-main/local/process/listening';
import { openBrowser } from '../support/app/served-app';
import { etcdFolders, firstEtcd } from '../support/etcd/etcd';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  pidOf,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { until } from '../support/until';
import { forTest } from '../support/for-test';

/** Key and value `page`, as etcd's gateway takes them. */
const PUT = '{"key":"cGFnZQ==","value":"cGFnZQ=="}';

let browser: Browser;
let page: Page;
const site = createServer((_request, response) => response.setHeader('content-type', 'text/html').end('<p>'));

beforeAll(async () => {
  site.listen(0, '127.0.0.1');
  await once(site, 'listening');
  browser = await openBrowser();
  page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`);
});
afterAll(async () => {
  await browser.close();
  site.close();
});

/** What a page of another origin can do with an address: what it reads, or that its browser kept it from reading. */
function fromPage(url: string, init: { method?: string; body?: string; mode?: RequestMode } = {}) {
  return page.evaluate(
    ([to, options]) =>
      fetch(to, options).then(
        (answer) => answer.text(),
        () => 'unreadable',
      ),
    [url, init] as const,
  );
}

/** What a page gets whose own name was pointed at this machine. */
function rebound(port: number, path: string, body = ''): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const headers = { host: `pages.example:${port}`, 'content-length': body.length };
    const sent = request({ host: '127.0.0.1', port, path, method: body ? 'POST' : 'GET', headers });
    sent.once('response', (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    sent.once('error', reject);
    sent.end(body);
  });
}

/** The TCP ports where a process listens, as Linux tells them. */
function listeningPorts(pid: number): readonly number[] {
  const sockets = new Set(
    readdirSync(`/proc/${pid}/fd`).map((name) => readlinkSync(`/proc/${pid}/fd/${name}`)),
  );
  const rows = /^\s*\d+: \w+:(\w{4}) \S+ 0A (?:\S+\s+){5}(\d+)/gm;
  return [...readFileSync(`/proc/${pid}/net/tcp`, 'utf8').matchAll(rows)].flatMap(([, port = '', inode]) =>
    sockets.has(`socket:[${inode}]`) ? [parseInt(port, 16)] : [],
  );
}

describe.each(etcdFolders())('a cluster of this machine, with etcd $version,', (etcd) => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
  });

  async function create(...extraFlags: string[]): Promise<string> {
    const id = await startedCluster(clusters, plan(1, { tuning: { ...defaultTuning, extraFlags } }));
    return id;
  }
  const get = (id: string, key: string) => fixture.etcdctl(clusterOf(clusters, id), 'get', key);

  it('lets no page of another site read or write, and serves etcdctl, health and metrics as ever', async () => {
    const id = await create();
    const { clientUrl, clientPort } = nodeOf(clusters, id, 'n1');
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'ours', 'secret');

    for (const path of ['/v3/kv/range', '/health', '/metrics', '/version']) {
      expect(await fromPage(`${clientUrl}${path}`), path).toBe('unreadable');
      expect(await rebound(clientPort, path), path).toBe(421);
    }
    // The page cannot read the answer to this one, but without our flags etcd carries it out.
    await fromPage(`${clientUrl}/v3/kv/put`, { method: 'POST', body: PUT, mode: 'no-cors' });
    await fromPage(`${clientUrl}/v3/kv/put`, { method: 'POST', body: PUT });
    expect(await rebound(clientPort, '/v3/kv/put', PUT)).toBe(421);
    expect(await get(id, 'page')).toBe('');

    expect(await get(id, 'ours')).toBe('ours\nsecret\n');
    expect(await (await fetch(`http://localhost:${clientPort}/health`)).json()).toMatchObject({
      health: 'true',
    });
    expect(await (await fetch(`${clientUrl}/metrics`)).text()).toContain('etcd_server_has_leader 1');
  });

  it.each([1, 5])('lets no page reach the peer port of any of %i nodes', { tags: ['long'] }, async (size) => {
    const id = await startedCluster(clusters, plan(size));
    for (const node of clusterOf(clusters, id).nodes) {
      for (const [path, body] of [['/members'], ['/raft', 'message']] as const)
        expect(await rebound(node.peerPort, path, body), path).toBe(421);
      expect((await fetch(`http://127.0.0.1:${node.peerPort}/version`)).status).toBe(200);
    }
    expect((await fixture.processes()).flatMap(({ pid }) => listeningPorts(pid))).toEqual([]);
  });

  it('lets no page reach a node that has a port in place of a socket, as on Windows', async () => {
    const { chooseListening } = listening;
    const rule = vi
      .spyOn(listening, 'chooseListening')
      .mockImplementation((node, security) => chooseListening(node, security, 'win32'));
    onTestFinished(() => rule.mockRestore());
    const tuning = { ...defaultTuning, extraFlags: ['--peer-auto-tls=false'] };
    const id = await startedCluster(clusters, plan(2, { tuning }));
    const node = nodeOf(clusters, id, 'n1');
    const [port = 0] = listeningPorts(pidOf(node)).filter((each) => each !== node.clientPort);
    expect(port).toBeGreaterThan(0);
    for (const scheme of ['http', 'https'])
      expect(await fromPage(`${scheme}://127.0.0.1:${port}/members`, { mode: 'no-cors' })).toBe('unreadable');
    await expect(rebound(port, '/members')).rejects.toThrow();

    await clusters.killNode(id, 'n1');
    truncateSync(join(clusterOf(clusters, id).folder, 'n1', 'data', 'fixtures', 'peer', 'key.pem'));
    await clusters.startNode(id, 'n1');
    await allNodes(clusters, id, 'up');
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'put', 'k', 'v'.repeat(100_000))).toBe('OK\n');
  });

  it('cuts the log of a running node, which a page can fill through /readyz', async () => {
    const id = await create();
    const { logFile } = nodeOf(clusters, id, 'n1');
    appendFileSync(logFile, `${'x'.repeat(2 ** 20 - 1)}\n`.repeat(65));
    await until('the log is cut', () => statSync(`${logFile}.1`).size === 16 * 2 ** 20);

    await clusters.stop(id);
    expect(readFileSync(logFile, 'utf8')).toContain('received signal; shutting down');
    expect(statSync(logFile).size).toBeLessThan(2 ** 20);
  });

  it('has the gateway when its user asks for it, still for no page to fetch from and under no other name', async () => {
    const id = await create('--enable-grpc-gateway=true');
    const { clientUrl, clientPort } = nodeOf(clusters, id, 'n1');
    expect((await fetch(`${clientUrl}/v3/kv/put`, { method: 'POST', body: PUT })).status).toBe(200);
    expect(await get(id, 'page')).toBe('page\npage\n');
    expect(await fromPage(`${clientUrl}/v3/kv/range`, { method: 'POST', body: PUT })).toBe('unreadable');
    expect(await rebound(clientPort, '/v3/kv/range', PUT)).toBe(421);
  });
});

it('nodes in a deep folder listen only at their sockets, too', async () => {
  const etcd = firstEtcd();
  const fixture = await forTest(LocalFixture.make(etcd, 'deep'.repeat(30)));
  const clusters = await fixture.open();
  const id = await startedCluster(clusters, plan(2));
  expect(listeningPorts(pidOf(nodeOf(clusters, id, 'n1')))).toEqual([]);
});
