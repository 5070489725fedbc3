import { METRICS_TIMES } from '@shared/contract/metrics';
import { Recorder } from '../../src-main/metrics/recorder';
import { Scraper } from '../../src-main/metrics/scraper';
import { startCluster } from '../support/etcd/etcd';
import { remoteOf } from '../support/etcd/remote';
import { cpuMs } from './load';
import { print } from './measure';

const ROUNDS = 100;

/** Measures the CPU that a round of scrapes of three members takes, and what that comes to while the Metrics tab is not shown. */
export async function metrics(): Promise<void> {
  const cluster = await startCluster({ size: 3 });
  const remote = remoteOf(cluster.endpoints);
  const scraper = new Scraper({
    client: () => remote.client,
    members: () => remote.members,
    addresses: () => [],
  });
  const recorder = new Recorder(scraper, null);
  try {
    await scraper.scrape();
    const now = () => ({ engine: cpuMs(process.pid), member: cpuMs(cluster.node('n1').pid ?? undefined) });
    const before = now();
    for (let round = 0; round < ROUNDS; round++) await scraper.scrape();
    const after = now();
    for (const part of ['engine', 'member'] as const) {
      const roundMs = (after[part] - before[part]) / ROUNDS;
      print({ name: `metrics.${part}.round`, value: roundMs, unit: 'ms' });
      print({ name: `metrics.${part}.hidden`, value: (100 * roundMs) / METRICS_TIMES.hidden, unit: '%' });
    }
  } finally {
    recorder.dispose();
    scraper.dispose();
    await Promise.all([remote.dispose(), cluster.dispose()]);
  }
}
