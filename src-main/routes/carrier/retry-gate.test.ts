import { expect, test } from 'vitest';
import { Failure } from '../../base/failure';
import { lost } from './carrier';
import { RetryGate } from './retry-gate';

/** How often a hop that always fails is tried in ten minutes, when someone asks every second. */
async function tries(failure: Failure, inputs: (second: number) => string = () => ''): Promise<number> {
  let [second, count] = [0, 0];
  const gate = new RetryGate(() => second * 1000);
  const attempt = () => {
    count++;
    return Promise.reject(failure);
  };
  for (; second < 600; second++) await gate.pass(attempt, inputs(second)).catch(() => undefined);
  return count;
}

const denied = { program: 'ssh', detail: 'ann@db: Permission denied (publickey).', command: 'ssh db' };

test('a hop that is away is tried every five seconds', async () => {
  expect(await tries(lost('db'))).toBe(124);
});

test('a refusal is repeated too seldom for a ban, and a refused password never', async () => {
  expect(await tries(new Failure('SSH_KEY_REFUSED', { hop: 'db' }))).toBe(4);
  expect(await tries(new Failure('ROUTE_PROGRAM_FAILED', denied))).toBe(4);
  expect(await tries(new Failure('ROUTE_PASSWORD_REFUSED', { hop: 'db' }))).toBe(1);
});

test('other inputs allow another try', async () => {
  expect(
    await tries(new Failure('ROUTE_PASSWORD_REFUSED', { hop: 'db' }), (second) => String(second > 9)),
  ).toBe(2);
});
