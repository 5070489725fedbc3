import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import * as v from 'valibot';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import type { Client } from '../../contract/transports';
import { TestHome } from '../../support/app/home';
import { startServer } from '../../support/app/served-app';
import { endpointStatus } from '../../support/etcd/endpoint-status';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { pause, RATE, residentBytes, WITHIN_MS } from '../load';
import { median, print, until } from '../measure';
import { expectEvent, writeStream } from './stream';
import { eventsIn, everything, watchRemotely } from './watched';

const SOAK_MS = 600_000;
const KILL_EVERY_MS = 30_000;
/** Longer than an election. */
const DEAD_MS = 3000;
/** A minute of history at the usual rate. */
const KEPT_REVISIONS = 3000;
const VISIBLE_ROWS = 40;

/**
 * Watches a cluster of three for ten minutes of steady load, with "keep all" on and the end of the log followed as a
 * window does. The leader is killed every 30 s. Fails unless the file has every event once and in order. Measures the
 * engine's resident memory, as the median of each minute after the log became full; the floor is the first of them.
 */
export async function soak(): Promise<void> {
  const parts = new DisposableStore();
  try {
    // A member that restarts replays its log from the last snapshot.
    const cluster = parts.add(await startCluster({ size: 3, flags: ['--snapshot-count=1000'] }));
    const home = parts.add(await TestHome.make());
    const server = await startServer(home.env());
    parts.defer(async () => {
      server.child.kill();
      await server.ended;
    });
    const { engine, watch, info } = await watchRemotely(server, cluster, parts);
    const { path } = await engine.watch.startFile({
      watch,
      purpose: 'keep',
      filter: everything,
      folder: home.folder,
    });
    const end = performance.now() + SOAK_MS;
    const isFull = async () => (await info()).dropped > 0 || null;
    const [kills, minutes] = await Promise.all([
      killLeaders(cluster, end),
      until(isFull, WITHIN_MS, 1000).then(() => memoryByMinute(server.pid, end)),
      writeStream(cluster.endpoints, RATE, SOAK_MS),
      followLog(engine, watch),
    ]);
    const written = await eventsIn(cluster);
    await until(async () => ((await info()).files[0]?.events ?? 0) >= written || null, WITHIN_MS, 200);
    await engine.watch.stopFile({ watch, purpose: 'keep' });
    const { events, resumes } = await readInOrder(path);
    if (events !== written) throw new Error(`etcd wrote ${written} events, and the file has ${events}.`);

    const floor = minutes[0] ?? 0;
    print({ name: 'soak.events', value: events, unit: 'events', floor: (RATE * SOAK_MS) / 1000 });
    print({ name: 'soak.kills', value: kills, unit: 'kills' });
    print({ name: 'soak.resumes', value: resumes, unit: 'resumes' });
    minutes.forEach((value, at) => print({ name: `soak.memory.${at + 1}`, value, unit: 'bytes', floor }));
  } finally {
    await parts.dispose();
  }
}

/** Kills the leader and starts it again until `end`, and keeps the history short. Returns the number of kills. */
async function killLeaders(cluster: TestCluster, end: number): Promise<number> {
  let kills = 0;
  for (
    let due = performance.now() + KILL_EVERY_MS / 2;
    Math.max(due, performance.now()) < end;
    due += KILL_EVERY_MS, kills++
  ) {
    await pause(due - performance.now());
    const { node, revision } = await until(() => leaderOf(cluster), WITHIN_MS, 200);
    if (revision > KEPT_REVISIONS)
      await cluster.etcdctl(['compact', `${revision - KEPT_REVISIONS}`, '--command-timeout=30s']);
    await node.kill();
    await pause(DEAD_MS);
    node.start();
  }
  await cluster.healthy();
  return kills;
}

/** null until all members answer and one of them leads. */
async function leaderOf({ folder, endpoints, nodes }: TestCluster) {
  const ended = nodes.find(({ pid }) => pid === null);
  if (ended) throw new Error(`${ended.name} ended by itself:\n${ended.log().slice(-3000)}`);
  const all = await endpointStatus(folder, endpoints).catch(() => []);
  const leader = all.find(({ Status }) => Status.leader === Status.header.member_id);
  const node = nodes.find(({ clientUrl }) => clientUrl === leader?.Endpoint);
  return leader && node ? { node, revision: Number(leader.Status.header.revision) } : null;
}

async function memoryByMinute(pid: number, end: number): Promise<number[]> {
  const seconds: number[] = [];
  while (performance.now() < end) {
    seconds.push(residentBytes(pid));
    await pause(1000);
  }
  return Array.from({ length: Math.ceil(seconds.length / 60) }, (_, at) =>
    median(seconds.slice(at * 60, at * 60 + 60)),
  );
}

async function followLog({ watch: { log } }: Client, watch: string): Promise<void> {
  const signal = AbortSignal.timeout(SOAK_MS);
  try {
    for await (const { view, length } of await log.open({ watch, ...everything }, { signal }))
      await log.rows({ view, from: Math.max(0, length - VISIBLE_ROWS), to: length });
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

const line = v.union([
  v.object({ revision: v.string(), key: v.string() }),
  v.object({ marker: v.object({ kind: v.string() }) }),
]);

/** Counts what the file has, and throws at the first event that is out of place. */
async function readInOrder(path: string): Promise<{ events: number; resumes: number }> {
  let [events, resumes] = [0, 0];
  for await (const text of createInterface(createReadStream(path))) {
    const entry = v.parse(line, JSON.parse(text));
    if ('key' in entry) expectEvent(events++, entry.revision, entry.key);
    else if (entry.marker.kind === 'resumed') resumes++;
  }
  return { events, resumes };
}
