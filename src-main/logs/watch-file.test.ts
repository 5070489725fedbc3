import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { kept } from '../../test/support/for-test';
import { pretendPlatform } from '../../test/support/other-system';
import { watchFile } from './watch-file';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['darwin', 25],
  ['win32', 25],
  ['linux', 0],
] as const)(
  'on %s a file without reports is read %i times in half a second, while it has a writer',
  (platform, times) => {
    pretendPlatform(platform);
    const changed = vi.fn();
    const watch = kept(watchFile(join(tmpdir(), 'never-reported.log'), changed));
    const reads = (hasWriter: boolean) => {
      watch.expectAppends(hasWriter);
      changed.mockClear();
      vi.advanceTimersByTime(500);
      return changed.mock.calls.length;
    };
    expect(reads(true)).toBe(times);
    expect(reads(false)).toBeLessThanOrEqual(1);
  },
);
