import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { nextTick, ref } from 'vue';
import { batchUpdate, endBatch, pacedUpdates, useFrameLater } from './batch';

const [members, clusters] = [{}, {}];
let shown: string[];
let drawFrame: () => void;
const arrives = (source: object, state: string) => batchUpdate(source, () => shown.push(state));

beforeEach(() => {
  shown = [];
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => (drawFrame = draw));
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
});
afterEach(() => {
  vi.runAllTimers();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it('a burst is shown at once, with the last state of each stream', () => {
  arrives(members, 'no leader');
  arrives(clusters, 'elected');
  vi.advanceTimersByTime(30);
  arrives(members, 'n2 leads');
  expect(shown).toEqual([]);
  vi.advanceTimersByTime(10);
  expect(shown).toEqual(['n2 leads', 'elected']);
});

it.each([
  ['the frame is drawn', () => drawFrame()],
  ['a hidden page has waited long enough', () => vi.advanceTimersByTime(50)],
])('a later state waits until %s', (_what, pass) => {
  arrives(members, 'first');
  vi.advanceTimersByTime(40);
  arrives(members, 'second');
  vi.advanceTimersByTime(50);
  expect(shown).toEqual(['first']);
  pass();
  vi.advanceTimersByTime(1);
  expect(shown).toEqual(['first', 'second']);
});

it('the outcome of a burst waits neither for other states nor for a frame', () => {
  for (const state of ['n2 leads', 'n3 leads']) {
    arrives(members, state);
    endBatch();
    vi.advanceTimersByTime(0);
    expect(shown.at(-1)).toBe(state);
  }
});

it('what follows a frame later gets the latest value then', async () => {
  const leader = ref('n1');
  const later = useFrameLater(() => leader.value);
  for (const name of ['n2', 'n3']) {
    leader.value = name;
    await nextTick();
  }
  expect(later.value).toBe('n1');
  drawFrame();
  vi.advanceTimersByTime(0);
  expect(later.value).toBe('n3');
});

it('paced updates rest as long as a drawing took, and then show only the latest', async () => {
  const pace = pacedUpdates();
  for (const state of ['first', 'second', 'third']) pace(() => shown.push(state));
  await vi.advanceTimersByTimeAsync(80);
  drawFrame();
  await vi.advanceTimersByTimeAsync(70);
  expect(shown).toEqual(['first']);
  await vi.advanceTimersByTimeAsync(20);
  expect(shown).toEqual(['first', 'third']);
});
