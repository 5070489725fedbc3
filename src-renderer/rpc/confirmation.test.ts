import { ORPCError } from '@orpc/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { confirming, confirmWritesWith } from './confirmation';
import { WriteDeclined } from './failure';
import type { Sender } from './wire';

const connection = { kind: 'remote', id: 'r1' };
const data = { connection, name: 'production', action: 'put', subject: null, keys: [], count: null };

function callAnswered(isAgreed: boolean) {
  const ask = vi.fn(() => Promise.resolve(isAgreed));
  onTestFinished(confirmWritesWith(ask));
  const call = (_path: unknown, _input: unknown, { context }: Sender) =>
    context.confirmed
      ? Promise.resolve(context)
      : Promise.reject(new ORPCError('CONFIRMATION_NEEDED', { data }));
  return { ask, result: confirming({ call }).call(['keys', 'put'], {}, { context: { sender: 'editor' } }) };
}

it('a write that the user agrees to is repeated as confirmed, by the same sender', async () => {
  const { ask, result } = callAnswered(true);
  expect(await result).toEqual({ sender: 'editor', confirmed: true });
  expect(ask).toHaveBeenCalledExactlyOnceWith(data, undefined);
});

it('a write that the user declines is not repeated', async () => {
  await expect(callAnswered(false).result).rejects.toBeInstanceOf(WriteDeclined);
});
