import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { effectScope, nextTick, ref, shallowRef } from 'vue';
import { useJustElected } from './just-elected';
import type { Story } from './story';

const NOW = '2026-11-23T15:11:20.000Z';
const elected = (electedAt: string): Story => ({
  kind: 'elected',
  change: { leader: 'n1', term: '7', electedAt, lost: null, forcedBy: null, afterMs: 1340 },
  afterMs: 1340,
});
let scope = effectScope();

beforeEach(() => {
  scope = effectScope();
  vi.useFakeTimers({ now: new Date(NOW) });
});
afterEach(() => {
  scope.stop();
  vi.useRealTimers();
});

test('an election is news for 10 s after it, and never when it is older', async () => {
  const story = shallowRef<Story | null>(elected('2026-11-23T15:00:00.000Z'));
  const ms = scope.run(() => useJustElected(story, () => true));
  expect(ms?.value).toBeNull();
  story.value = elected('2026-11-23T15:11:19.000Z');
  await nextTick();
  expect(ms?.value).toEqual({ afterMs: 1340, lackedQuorum: false });
  vi.advanceTimersByTime(8_900);
  expect(ms?.value).toEqual({ afterMs: 1340, lackedQuorum: false });
  vi.advanceTimersByTime(200);
  expect(ms?.value).toBeNull();
});

test('an election is told apart from the time in which there was no quorum', async () => {
  const story = shallowRef<Story | null>(elected('2026-11-23T15:00:00.000Z'));
  const hasQuorum = ref(true);
  const news = scope.run(() => useJustElected(story, () => hasQuorum.value));
  story.value = { kind: 'no-leader', cause: null };
  hasQuorum.value = false;
  await nextTick();
  hasQuorum.value = true;
  story.value = elected('2026-11-23T15:11:19.000Z');
  await nextTick();
  expect(news?.value).toEqual({ afterMs: 1340, lackedQuorum: true });
});

test('a quorum that is known only after its leader does not count as lacking in the next election', async () => {
  const story = shallowRef<Story | null>(elected(NOW));
  const hasQuorum = ref(false);
  const news = scope.run(() => useJustElected(story, () => hasQuorum.value));
  hasQuorum.value = true;
  await nextTick();
  const change = { leader: 'n2', term: '8', electedAt: NOW, lost: null, forcedBy: null, afterMs: 900 };
  story.value = { kind: 'elected', change, afterMs: 900 };
  await nextTick();
  expect(news?.value).toEqual({ afterMs: 900, lackedQuorum: false });
});
