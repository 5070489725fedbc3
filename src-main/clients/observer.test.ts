import { sampleCluster } from '@shared/health/sample.fixture';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Listeners } from '../base/listeners';
import { LiveValue } from '../base/live';
import type { TrafficReport } from '../local/relay/traffic/report';
import { UNOBSERVED } from '../members/observer';
import { Findings } from './findings/findings';
import { ClientObserver } from './observer';

it('follows through a reload, stops after it, and marks the time without reports in the log', async () => {
  vi.useFakeTimers();
  const relay = new Listeners<[TrafficReport]>();
  const observer = new ClientObserver(
    {
      follow: (listener) => relay.add(listener),
      faults: new LiveValue([]),
      members: () => UNOBSERVED,
      current: () => sampleCluster(),
    },
    new Findings({ history: () => Promise.resolve([]), isRunning: () => true }),
  );
  onTestFinished(() => observer.dispose());
  const report = (at: number, skipped: number) =>
    relay.emit({ at, connections: [], watches: [], leases: [], calls: [], skipped });
  expect(relay.size).toBe(0);

  const view = observer.follow();
  report(1000, 7);
  await view.dispose();
  await vi.advanceTimersByTimeAsync(1000);
  expect(relay.size).toBe(1);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(relay.size).toBe(0);

  observer.follow();
  report(20_000, 0);
  expect([0, 1].map((seq) => observer.log.entry(seq))).toEqual([
    { kind: 'skipped', at: new Date(1000).toISOString(), calls: 7 },
    { kind: 'unobserved', since: new Date(1000).toISOString(), at: new Date(20_000).toISOString() },
  ]);
});
