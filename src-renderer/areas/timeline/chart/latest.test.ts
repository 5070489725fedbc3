import { flushPromises } from '@vue/test-utils';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { effectScope, ref } from 'vue';
import { TransportLost } from '../../../rpc/failure';
import { dismissToast, toasts } from '../../../ui/overlays/toast';
import { useLatest } from './latest';

const dismissAll = () => toasts.value.forEach(({ id }) => dismissToast(id));
afterEach(dismissAll);

/** Asks a question whose answer is `error`, and returns the function that asks it again. */
async function failing(error: Error) {
  const question = ref(0);
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  scope.run(() =>
    useLatest(
      () => question.value,
      () => Promise.reject(error),
    ),
  );
  await flushPromises();
  return () => {
    question.value++;
    return flushPromises();
  };
}

it('a failure is announced once, although the question keeps changing', async () => {
  const askAgain = await failing(new Error('no story'));
  expect(toasts.value).toMatchObject([{ tone: 'danger' }]);
  dismissAll();
  await askAgain();
  expect(toasts.value).toEqual([]);
});

it.each([
  ['a lost link', new TransportLost()],
  ['a closed list', Object.assign(new Error(), { code: 'NOT_FOUND', data: { what: 'list', name: 'a' } })],
])('%s is left to the stream of the list', async (_, error) => {
  await failing(error);
  expect(toasts.value).toEqual([]);
});
