import { expect, onTestFinished, test, vi } from 'vitest';
import { effectScope, nextTick, shallowRef } from 'vue';
import { sampleElection } from '../../members/sample';
import { useJustElected } from './just-elected';

test('an election is news for 10 s after it, and never when it is older', async () => {
  const scope = effectScope();
  vi.useFakeTimers({ now: Date.parse(sampleElection.at) + 1000 });
  onTestFinished(() => {
    scope.stop();
    vi.useRealTimers();
  });
  const headline = shallowRef({ ...sampleElection, at: '2026-11-23T15:00:00.000Z' });
  const news = scope.run(() => useJustElected(() => headline.value));
  expect(news?.value).toBeNull();
  headline.value = sampleElection;
  await nextTick();
  vi.advanceTimersByTime(8_900);
  expect(news?.value).toBe(sampleElection);
  vi.advanceTimersByTime(200);
  expect(news?.value).toBeNull();
});
