import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { pause } from '../../src-main/base/live';
import { KV } from '../../src-main/etcd/gen/kv_pb';
import { EtcdChannel } from '../../src-main/etcd/client/channel';
import { Jobs } from '../../src-main/jobs/jobs';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import type { CreateCluster } from '../../src-shared/contract/local';
import { type EtcdFolder, etcdFolders } from './etcd/etcd';
import { forTest } from './for-test';
import { clusterOf, LocalFixture, plan, startedCluster } from './local-clusters';
import { until } from './until';

interface Chosen {
  readonly etcdPath: string;
  readonly version: string;
}

export function chosen({ folder, version }: EtcdFolder): Chosen {
  return { etcdPath: join(folder, 'etcd'), version };
}

/** A local cluster whose etcd a test changes while it serves. */
export class RollingCluster {
  readonly jobs = new Jobs({ log: silentLog });

  constructor(
    readonly fixture: LocalFixture,
    public clusters: LocalClusters,
    readonly id: string,
  ) {}

  static async start(
    etcd: EtcdFolder,
    size = 3,
    changes: Partial<CreateCluster> = {},
  ): Promise<RollingCluster> {
    const fixture = await forTest(LocalFixture.make(etcd));
    for (const { etcdPath, version } of etcdFolders().map(chosen)) fixture.versions.set(etcdPath, version);
    const clusters = await fixture.open();
    const made = new RollingCluster(fixture, clusters, await startedCluster(clusters, plan(size, changes)));
    await until('authentication is on, if it is to be', () => !made.state.awaitsAuth);
    return made;
  }

  get state() {
    return clusterOf(this.clusters, this.id);
  }

  /** The cluster's first etcd under another path. It exits at once when it is started as the node `failsAs`. */
  async otherPath(name: string, failsAs = 'nobody'): Promise<Chosen> {
    const etcdPath = join(this.fixture.folder, name);
    const script = `case "$*" in *--name=${failsAs}*) exit 1;; esac\nexec '${this.fixture.binary}' "$@"`;
    await writeFile(etcdPath, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return { etcdPath, version: this.fixture.etcd.version };
  }

  begin(to: Chosen) {
    return this.clusters.rollEtcd(this.id, to, { jobs: this.jobs });
  }

  /** Changes the etcd, expects that to work, and returns the job's steps. */
  async roll(to: Chosen) {
    const job = await this.begin(to);
    expect(await job.ended).toMatchObject({ state: 'done' });
    expect(this.state).toMatchObject({ ...to, rolling: undefined, busy: null });
    expect(await this.versions()).toEqual(this.state.nodes.map(() => to.version));
    return this.jobs.steps(job.id).value.steps;
  }

  /** Begins a change, and cancels it once `count` nodes have the new etcd. */
  async cancelAfter(count: number, to: Chosen): Promise<void> {
    const job = await this.begin(to);
    const watching = this.clusters.state.onChange(() => {
      if (this.state.rolling?.nodes.length === count) void this.jobs.cancel(job.id);
    });
    expect(await job.ended).toMatchObject({ state: 'cancelled' });
    await watching.dispose();
  }

  /** The version that each node says it runs. */
  async versions(): Promise<(string | undefined)[]> {
    const observer = this.clusters.observer(this.id);
    await observer.refresh();
    const { rows } = observer.state.value;
    return this.state.nodes.map(
      ({ clientUrl }) => rows.find((row) => row.endpoint === clientUrl)?.status?.version,
    );
  }

  /** Writes new keys to all nodes in turn during `work`, and then expects each acknowledged one on every node. */
  async underWrites(work: () => Promise<unknown>): Promise<void> {
    const { tokens, security } = this.clusters.protection(this.id).credentials;
    const open = () =>
      this.state.nodes.map(
        ({ clientUrl }) => new EtcdChannel(clientUrl, { tokens, security, deadlineMs: 10_000 }),
      );
    const [writers, acknowledged, done] = [open(), new Set<string>(), new AbortController()];
    const writing = writers.map(async (channel, writer) => {
      for (let count = 0; !done.signal.aborted; count++) {
        const key = `w/${writer}/${count}`;
        const put = channel.unary(KV.method.put, { key: Buffer.from(key), value: Buffer.from(key) });
        await put.then(() => acknowledged.add(key)).catch(() => undefined);
        await pause(20);
      }
    });
    try {
      await work();
    } finally {
      done.abort();
      await Promise.all(writing);
      for (const channel of writers) channel.dispose();
    }
    expect(acknowledged.size).toBeGreaterThan(0);
    for (const channel of open()) {
      const range = { key: Buffer.from('w/'), rangeEnd: Buffer.from('w0') };
      const { kvs } = await channel.unary(KV.method.range, range).finally(() => channel.dispose());
      const stored = new Set(kvs.map(({ value }) => Buffer.from(value).toString()));
      expect([...acknowledged].filter((key) => !stored.has(key))).toEqual([]);
    }
  }
}
