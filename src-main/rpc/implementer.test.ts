import { call } from '@orpc/server';
import { expect, it } from 'vitest';
import { silentLog } from '../base/log';
import { implementer } from './implementer';
import { callContext } from './open-streams';

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

it('does not read a value whose call is cancelled while a slow link is still busy', async () => {
  const read: number[] = [];
  const procedure = implementer(silentLog).watch.event.handler(({ input }) => {
    read.push(input.seq);
    return null;
  });
  const passed = new AbortController();
  const caughtUp = () => nextTurn().then(() => passed.abort());
  const options = { ...callContext({ delivery: { caughtUp } }), path: ['watch', 'event'] };
  await Promise.allSettled([
    call(procedure, { watch: 'a', seq: 1 }, { ...options, signal: passed.signal }),
    call(procedure, { watch: 'a', seq: 2 }, options),
  ]);
  expect(read).toEqual([2]);
});
