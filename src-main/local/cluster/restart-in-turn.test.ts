import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { restartInTurn } from './restart-in-turn';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const nodeOf = (name: string) => ({ name, lives: true, serves: true, process: {} });

/** Begins to restart two nodes. The first one is starting when this returns. */
function begin({ serves = true } = {}) {
  const [n1, n2] = [{ ...nodeOf('n1'), serves }, nodeOf('n2')];
  const restarted: string[] = [];
  const isStopping = vi.fn(() => false);
  const restart = (name: string) => {
    restarted.push(name);
    Object.assign(name === 'n1' ? n1 : n2, { serves: false, process: {} });
    return Promise.resolve();
  };
  const done = restartInTurn([n1, n2], { restart, isStopping }).then(
    () => 'done',
    (error: unknown) => error,
  );
  return { n1, n2, restarted, isStopping, end: () => vi.runAllTimersAsync().then(() => done) };
}

it('restarts a node once the one before serves', async () => {
  const { n1, restarted, end } = begin();
  await vi.advanceTimersByTimeAsync(5000);
  expect(restarted).toEqual(['n1']);
  n1.serves = true;
  expect(await end()).toBe('done');
  expect(restarted).toEqual(['n1', 'n2']);
});

it.each([
  ['has ended', { lives: false }],
  ['runs without serving', {}],
])('says why it does not go on when a node %s', async (_what, change) => {
  const { n1, restarted, end } = begin();
  Object.assign(n1, change);
  expect(await end()).toMatchObject({ code: 'RESTARTS_HALTED', data: { node: 'n1' } });
  expect(restarted).toEqual(['n1']);
});

it('goes on after a node that did not serve before, either', async () => {
  const { restarted, end } = begin({ serves: false });
  expect(await end()).toBe('done');
  expect(restarted).toEqual(['n1', 'n2']);
});

it.each([
  ['stopped', { lives: false, process: null }],
  ['restarted', { process: {} }],
])('skips a node that was %s meanwhile', async (_what, change) => {
  const { n2, restarted, end } = begin();
  Object.assign(n2, change);
  expect(await end()).toBe('done');
  expect(restarted).toEqual(['n1']);
});

it('ends when the cluster is being stopped', async () => {
  const { restarted, isStopping, end } = begin();
  isStopping.mockReturnValue(true);
  expect(await end()).toBe('done');
  expect(restarted).toEqual(['n1']);
});
