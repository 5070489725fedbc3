import { expect, it, onTestFinished, vi } from 'vitest';
import { effectScope, shallowRef, watch } from 'vue';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { decodedAhead, useDecoded } from './decoded';
import { undecoded, withoutFormats } from './decoded.fixture';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);
withoutFormats();

it.each([2000, 60_000])(
  'a large value that keeps changing rests for 2 s after a frame of %d ms',
  async (frameMs) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const scope = effectScope();
    onTestFinished(() => {
      scope.stop();
      clock.mockRestore();
      vi.useRealTimers();
    });
    const { decode } = fakeEngine.values;
    decode.mockResolvedValue({ ...undecoded, steps: ['gzip'], content: new Uint8Array(1_000_000) });
    const version = (byte: number) => ({ key: Uint8Array.of(1), value: Uint8Array.of(0xff, byte) });
    const source = shallowRef(version(1));
    scope.run(() => {
      const { now } = useDecoded({ kind: 'local', cluster: 'c' }, () => source.value);
      watch(now, () => clock.mockReturnValue(frameMs));
    });
    for (const byte of [2, 3, 4]) {
      await vi.advanceTimersByTimeAsync(500);
      source.value = version(byte);
    }
    await vi.advanceTimersByTimeAsync(2000);
    expect(decode.mock.calls.map(([{ value }]) => value[1])).toEqual([1, 4]);
  },
);

it('a plain text waits for the engine to say what is secret in it, unless that came with it', async () => {
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const shown = (of: { key: Uint8Array; value: Uint8Array }) =>
    scope.run(() => useDecoded({ kind: 'local', cluster: 'c' }, () => of).now);
  const pair = () => ({ key: Uint8Array.of(1), value: new TextEncoder().encode('token: hunter2') });
  fakeEngine.values.decode.mockResolvedValueOnce({ ...undecoded, masked: 'token: ••••••••' });
  const asked = shown(pair());
  expect(asked?.value).toBeNull();
  await vi.waitFor(() => expect(asked?.value?.masked).toBe('token: ••••••••'));

  fakeEngine.values.decode.mockRejectedValueOnce(new Error('closed'));
  const failed = shown(pair());
  await vi.waitFor(() => expect(failed?.value?.masked).toBe('••••••••'));

  const sent = pair();
  decodedAhead.set(sent.value, { masked: 'token: ••••••••' });
  expect(shown(sent)?.value?.masked).toBe('token: ••••••••');
});
