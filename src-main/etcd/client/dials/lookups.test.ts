import type { LookupAddress } from 'node:dns';
import { resolve } from 'node:path';
import { expect, it, vi } from 'vitest';
import { Launcher } from '../../../base/programs/launcher';
import { launchLookupsWith, withoutQueue } from './lookups';

const all = { all: true } as const;
const found = [{ address: '10.0.0.1', family: 4 }];
const never = () => new Promise<LookupAddress[]>(() => undefined);

it('looks a name up once for all who wait, and again after that', async () => {
  const here = vi.fn(() => Promise.resolve(found));
  const lookUp = withoutQueue(here, never);
  expect(await Promise.all([lookUp('a', all), lookUp('a', all)])).toEqual([found, found]);
  expect(here).toHaveBeenCalledTimes(1);
  await lookUp('a', all);
  expect(here).toHaveBeenCalledTimes(2);
});

it('finds a name in another process while two lookups hang', async () => {
  launchLookupsWith(new Launcher(resolve('out')));
  const lookUp = withoutQueue(never);
  for (const name of ['a.example', 'b.example']) void lookUp(name, all);
  expect(await lookUp('localhost', all)).toContainEqual({ address: '127.0.0.1', family: 4 });
});

it('starts only a few processes, however many names hang', async () => {
  const apart = vi.fn(never);
  const lookUp = withoutQueue(never, apart);
  for (let at = 0; at < 100; at++) void lookUp(`n${at}`, all);
  await expect.poll(() => apart.mock.calls.length).toBe(8);
});

it('fails with the error of its own lookup when the other process fails too', async () => {
  let fail: (error: Error) => void = () => undefined;
  const apart = vi.fn(() => Promise.reject(new Error('apart')));
  const lookUp = withoutQueue(() => new Promise((_, reject) => (fail = reject)), apart);
  const [, , last] = ['a', 'b', 'c'].map((name) => lookUp(name, all));
  await expect.poll(() => apart.mock.calls.length).toBe(1);
  fail(new Error('EAI_AGAIN'));
  await expect(last).rejects.toThrow('EAI_AGAIN');
});
