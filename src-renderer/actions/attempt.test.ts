import { describe, expect, it } from 'vitest';
import { effectScope } from 'vue';
import { toasts } from '../ui/overlays/toast';
import { useAttempt } from './attempt';

describe('an attempt', () => {
  it('is busy until it ends, and is not made twice meanwhile', async () => {
    const { busy, error, attempt } = useAttempt();
    const ends: (() => void)[] = [];
    const action = () => new Promise<void>((resolve) => ends.push(resolve));
    const first = attempt(action);
    await attempt(action);
    expect(busy.value).toBe(true);
    ends[0]?.();
    await first;
    expect([busy.value, error.value, ends.length]).toEqual([false, null, 1]);
  });

  it('keeps why it failed until the next one', async () => {
    const { busy, error, attempt } = useAttempt();
    const failure = new Error('no');
    await attempt(() => Promise.reject(failure));
    expect([busy.value, error.value]).toEqual([false, failure]);
    await attempt(() => Promise.resolve());
    expect(error.value).toBeNull();
  });

  it.each(['closed', 'unmounted'])(
    'shows a failure or conflict as a toast only once its dialog is %s',
    async (how) => {
      const scope = effectScope();
      let isOpen = true;
      const dialog = scope.run(() =>
        useAttempt({ isOpen: () => isOpen, write: { does: 'remove', name: how } }),
      );
      const earlier = toasts.value;
      async function toastsOfBoth() {
        await dialog?.attempt(() => Promise.reject(new Error(how)));
        dialog?.conflicted(how);
        return toasts.value.filter((toast) => !earlier.includes(toast));
      }
      expect(await toastsOfBoth()).toEqual([]);
      if (how === 'closed') isOpen = false;
      else scope.stop();
      expect(await toastsOfBoth()).toMatchObject([
        { title: `Deleting ${how} ended with an error` },
        { title: `Your change to ${how} was not made` },
      ]);
    },
  );
});
