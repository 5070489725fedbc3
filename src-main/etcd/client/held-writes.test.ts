import { expect, it } from 'vitest';
import { pause } from '../../base/live';
import { HeldWrites } from './held-writes';

it('the calls of one job count as one change, and are cancelled together', async () => {
  const held = new HeldWrites();
  const hold = (signal: AbortSignal) =>
    held
      .hold(Symbol(), 'LeaseRevoke', [undefined, signal], (waiting) => pause(60_000, waiting))
      .catch((error: unknown) => error);
  const { signal } = new AbortController();
  const [ofJob, other] = [[hold(signal), hold(signal)], hold(new AbortController().signal)];
  const ids = () => held.state.value.map(({ id }) => id);
  expect(ids()).toHaveLength(2);
  held.cancel(ids().slice(0, 1));
  expect(await Promise.all(ofJob)).toMatchObject([{ code: 'NOT_SENT' }, { code: 'NOT_SENT' }]);
  expect(ids()).toHaveLength(1);
  held.cancel();
  await other;
  expect(ids()).toEqual([]);
});
