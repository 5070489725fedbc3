import { expect, it } from 'vitest';
import { Listeners } from '../listeners';
import { sleepUntilWoken } from './sleep';

it.each<[string, number | null, (end: AbortController, event: Listeners) => void]>([
  ['its time is over', 1, () => undefined],
  ['its signal is aborted', 3_600_000, (end) => end.abort()],
  ['it is woken', null, (_, event) => event.emit()],
])('a rest ends and stops listening when %s', async (_, ms, happen) => {
  const [end, event] = [new AbortController(), new Listeners()];
  const resting = sleepUntilWoken(ms, end.signal, (wake) => event.add(wake));
  expect(event.size).toBe(1);
  happen(end, event);
  await resting;
  expect(event.size).toBe(0);
});
