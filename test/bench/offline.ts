import type { ChildProcess } from 'node:child_process';
import { stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { DisposableStore } from '../../src-main/base/lifecycle';
import { silentLog } from '../../src-main/base/log';
import { Launcher } from '../../src-main/base/programs/launcher';
import { putOperation, txn } from '../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../src-main/etcd/client/client';
import { openSnapshot } from '../../src-main/snapshots/open-snapshot';
import { planCluster, startCluster } from '../support/etcd/etcd';
import { restoreInto } from '../support/etcd/restored';
import { benchKey, FAST_FLAGS } from './keys';
import { print } from './measure';
import { KEYS, startFilled } from './scale/filled';
import { listing } from './scale/list';
import { etcdctlOf, peakMb, runQuietly, timed, withParts } from './transfer/stage';

/** A million such values make a file of 2 GB. */
const VALUE = Buffer.alloc(1400, 'value ');
const BATCH = 1000;

/** Remembers its last process. */
class TellingLauncher extends Launcher {
  last: ChildProcess | null = null;

  override process(...args: Parameters<Launcher['process']>): ChildProcess {
    return (this.last = super.process(...args));
  }
}

/** Opens a snapshot and lists its keys. The floor of each figure is that of `etcdutl snapshot restore` and an etcd on its result. */
export function offline(): Promise<void> {
  return withParts(async (parts) => {
    const restored = parts.add(await planCluster({ size: 1, flags: FAST_FLAGS }));
    const file = join(restored.data, 'saved.db');
    await withParts((filling) => saveFilled(filling, file));
    print({ name: 'offline.file', value: (await stat(file)).size / 1e6, unit: 'MB' });
    const listedMs = async (endpoints: readonly string[]) => {
      const client = parts.add(new EtcdClient({ endpoints, log: silentLog }));
      return timed(() => listing(client));
    };

    const launcher = new TellingLauncher(resolve('out'));
    const start = performance.now();
    const { endpoint } = parts.add(await openSnapshot(launcher, file));
    const openMs = performance.now() - start;
    const listMs = await listedMs([endpoint]);

    const restoreMs = await timed(() => restoreInto(restored, file).then(() => startFilled(restored)));
    print({ name: 'offline.open', value: openMs, unit: 'ms', floor: restoreMs });
    print({ name: 'offline.list', value: listMs, unit: 'ms', floor: await listedMs(restored.endpoints) });
    const [ours, theirs] = [launcher.last?.pid ?? 0, restored.node('n1').pid ?? 0];
    print({ name: 'offline.memory', value: peakMb(ours), unit: 'MB', floor: peakMb(theirs) });
  });
}

async function saveFilled(parts: DisposableStore, file: string): Promise<void> {
  const cluster = parts.add(await startCluster({ size: 1, flags: FAST_FLAGS }));
  const client = parts.add(new EtcdClient({ endpoints: cluster.endpoints, log: silentLog }));
  for (let from = 0; from < KEYS; from += BATCH) {
    const success = Array.from({ length: Math.min(BATCH, KEYS - from) }, (_, at) =>
      putOperation({ key: benchKey(from + at), value: VALUE }),
    );
    await txn(client, { success }, { deadlineMs: 60_000 });
  }
  const [etcdctl, endpoints] = etcdctlOf(cluster);
  await runQuietly(etcdctl, [endpoints, 'snapshot', 'save', file]);
}
