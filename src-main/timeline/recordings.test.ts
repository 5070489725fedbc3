import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readRecording } from './files/recording-file';
import { Recordings } from './recordings';

vi.mock('./files/recording-file', { spy: true });

const FILE = '{"version":1,"recording":"demo-1","origin":{"kind":"local"},"from":1,"to":9}\n["end"]';

it('a recording that nobody waits for any more is not read to its end', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-recordings-'));
  const recordings = new Recordings(folder, { hold: vi.fn() });
  onTestFinished(async () => {
    vi.useRealTimers();
    await recordings.dispose();
    await rm(folder, { recursive: true });
  });
  const { id } = await recordings.import([{ name: 'file', chunks: [Buffer.from(FILE)] }]);
  vi.useFakeTimers();
  const window = new AbortController();
  const reading = new Promise<AbortSignal | undefined>((begun) => {
    vi.mocked(readRecording).mockImplementation((_path, signal) => {
      begun(signal);
      return new Promise(() => undefined);
    });
  });
  const held = recordings.hold(id, window.signal).catch((error: unknown) => error);
  const signal = await reading;
  window.abort();
  await vi.runAllTimersAsync();
  expect(signal?.aborted).toBe(true);
  expect(await held).toMatchObject({ code: 'CANCELLED' });
});
