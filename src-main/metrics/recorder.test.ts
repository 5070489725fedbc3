import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LiveValue } from '../base/live';
import { scrapeAt } from '../etcd/metrics/scrape.fixture';
import { Recorder } from './recorder';
import type { Round } from './scraper';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] }));
afterEach(() => void vi.useRealTimers());

function recording(hasMetrics: boolean) {
  const round = new LiveValue<Round>({ at: 0, clusterId: null, members: [] });
  const cluster = { id: 'c1' };
  const scrape = vi.fn(() => {
    const latest = hasMetrics ? scrapeAt(Date.now() / 1000) : null;
    const members = [{ memberId: 'a1', name: 'n1', endpoint: null, latest, earlier: [], problem: null }];
    round.value = { at: Date.now(), clusterId: cluster.id, members };
    return Promise.resolve(round.value);
  });
  const scrapesIn = async (minutes: number) => {
    scrape.mockClear();
    await vi.advanceTimersByTimeAsync(minutes * 60_000);
    return scrape.mock.calls.length;
  };
  return { recorder: new Recorder({ round, scrape }, null), scrapesIn, cluster };
}

it('scrapes often while charts are shown, seldom while they are not, and never without a window', async () => {
  const { recorder, scrapesIn } = recording(true);
  const hidden = recorder.use('hidden');
  expect(await scrapesIn(1)).toBe(2);
  const shown = recorder.use('shown');
  expect(await scrapesIn(1)).toBe(13);
  await shown.dispose();
  expect(await scrapesIn(1)).toBe(2);
  await hidden.dispose();
  expect(await scrapesIn(10)).toBe(0);
});

it('rarely asks a cluster that has no metrics', async () => {
  const { recorder, scrapesIn } = recording(false);
  recorder.use('hidden');
  expect(await scrapesIn(10)).toBe(2);
});

it('begins anew when the connection leads to another cluster', async () => {
  const { recorder, scrapesIn, cluster } = recording(true);
  recorder.use('hidden');
  await scrapesIn(5);
  cluster.id = 'c2';
  await scrapesIn(1);
  expect(recorder.state.value.times).toHaveLength(2);
});
