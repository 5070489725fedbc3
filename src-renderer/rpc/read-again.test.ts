import { expect, test, vi } from 'vitest';
import { effectScope, nextTick } from 'vue';
import { TransportLost } from './failure';
import { fakeTransportState } from './fake-engine.fixture';
import { readAgainOnReconnect } from './read-again';

vi.mock('./engine', async () => (await import('./fake-engine.fixture')).engineModule);

test('a read that failed with the transport is repeated when the transport is back, and no other', async () => {
  let error: unknown = new TransportLost();
  const read = vi.fn();
  const scope = effectScope();
  scope.run(() => readAgainOnReconnect(() => error, read));
  fakeTransportState.value = 'lost';
  await nextTick();
  expect(read).not.toHaveBeenCalled();
  fakeTransportState.value = 'open';
  await nextTick();
  expect(read).toHaveBeenCalledTimes(1);
  error = new Error('something else');
  fakeTransportState.value = 'lost';
  await nextTick();
  fakeTransportState.value = 'open';
  await nextTick();
  expect(read).toHaveBeenCalledTimes(1);
  scope.stop();
});
