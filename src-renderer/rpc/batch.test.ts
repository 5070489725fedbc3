import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { batchUpdate } from './batch';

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
  vi.advanceTimersByTime(10);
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
  vi.advanceTimersByTime(20);
  arrives(members, 'second');
  vi.advanceTimersByTime(50);
  expect(shown).toEqual(['first']);
  pass();
  vi.advanceTimersByTime(1);
  expect(shown).toEqual(['first', 'second']);
});
