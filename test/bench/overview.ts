import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { startCluster } from '../support/etcd/etcd';
import { freePorts } from '../support/ports';
import { cpuMs, pause } from './load';
import { print } from './measure';
import { pageCpuMs } from './window';

const [ALIVE, DEAD] = [45, 5];
/** Milliseconds. */
const [SETTLED_MS, MEASURED_MS] = [5000, 30_000];

/**
 * Measures what "All connections" costs with 50 connections of three endpoints each, five of them dead. The floor is the same window
 * after the list was closed, which shows one of these connections.
 */
export async function overview(): Promise<void> {
  const [home, cluster] = await Promise.all([TestHome.make(), startCluster({ size: 3 })]);
  try {
    const dead = (await freePorts(3)).map((port) => `http://127.0.0.1:${port}`);
    await saveConnections(
      home.data,
      Array.from({ length: ALIVE + DEAD }, (_, index) => (index < ALIVE ? cluster.endpoints : dead)),
    );
    const { page, pid } = await launch(home);
    const now = async () => ({
      engine: cpuMs(pid),
      page: await pageCpuMs(page),
      calls: await callsAt(cluster.endpoints),
    });
    const perSecond = async () => {
      await pause(SETTLED_MS);
      const before = await now();
      await pause(MEASURED_MS);
      const after = await now();
      return (of: keyof typeof after) => (1000 * (after[of] - before[of])) / MEASURED_MS;
    };
    await page
      .getByRole('banner')
      .getByRole('button', { name: /^Connection / })
      .click();
    await page.getByRole('menuitem', { name: 'All connections…' }).click();
    await page.getByRole('dialog').getByText('3/3 up').first().waitFor();
    const open = await perSecond();
    await page.keyboard.press('Escape');
    const closed = await perSecond();
    for (const part of ['engine', 'page'] as const)
      print({ name: `overview.${part}`, value: open(part) / 10, unit: '%', floor: closed(part) / 10 });
    print({ name: 'overview.calls', value: open('calls'), unit: '1/s', floor: closed('calls') });
  } finally {
    await Promise.all([home.dispose(), cluster.dispose()]);
  }
}

async function saveConnections(
  folder: string,
  endpointsOfEach: readonly (readonly string[])[],
): Promise<void> {
  const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
  const connections = endpointsOfEach.map((endpoints, index) => {
    const id = `c${index}`;
    return { id, name: id, colour: 'teal', endpoints, user: null, password: null, tls, roundTripMs: 2000 };
  });
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await writeFile(join(folder, 'connections.json'), JSON.stringify({ version: 2, connections }));
}

/** How many gRPC calls these members have received, by their own metrics. */
async function callsAt(endpoints: readonly string[]): Promise<number> {
  const texts = await Promise.all(endpoints.map(async (url) => (await fetch(`${url}/metrics`)).text()));
  const counts = texts.join('\n').matchAll(/^grpc_server_started_total\{.*\} (\S+)$/gm);
  return [...counts].reduce((sum, [, count]) => sum + Number(count), 0);
}
