import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { useRecordings } from './recordings';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

it('a file is sent in parts that a link of 10 kB/s carries in half a minute', async () => {
  const { upload } = fakeEngine.sources;
  upload.mockResolvedValue({ path: '/transfer/1' });
  fakeEngine.timeline.recordings.import.mockRejectedValue({
    code: 'IMPORT_REFUSED',
    data: { why: 'no-json' },
  });

  await useRecordings(createPinia()).open([new File([new Uint8Array(1_600_000)], 'etcd.log')]);

  const sizes = upload.mock.calls.map(([{ bytes }]) => bytes.length);
  expect(sizes.reduce((sum, size) => sum + size)).toBe(1_600_000);
  const asBase64 = (Math.max(...sizes) * 4) / 3;
  expect(asBase64).toBeLessThan(30 * 10_000);
});

it('too many lines are refused before any is sent', async () => {
  const { upload } = fakeEngine.sources;
  upload.mockClear();
  const recordings = useRecordings(createPinia());

  await recordings.open([new File(['{"ts":1}\n'.repeat(300_001)], 'etcd.log')]);

  expect(recordings.error).toMatchObject({ data: { why: 'too-large' } });
  expect(upload).not.toHaveBeenCalled();
});
