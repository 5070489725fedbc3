import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { systemSecrets } from './secrets';

const safeStorage = vi.hoisted(() => ({
  getSelectedStorageBackend: vi.fn<() => string>(),
  isAsyncEncryptionAvailable: vi.fn<() => Promise<boolean>>(),
  encryptStringAsync: vi.fn<(text: string) => Promise<Buffer>>(),
}));
vi.mock('electron', () => ({ safeStorage }));

beforeEach(() => {
  vi.resetAllMocks();
  safeStorage.getSelectedStorageBackend.mockReturnValue('gnome_libsecret');
  safeStorage.isAsyncEncryptionAvailable.mockResolvedValue(true);
});
afterEach(() => vi.useRealTimers());

it.each([
  ['linux', 'v10', false],
  ['linux', 'v11', true],
  ['darwin', 'v10', true],
  ['win32', 'v10', true],
] as const)('on %s, a store whose ciphertext begins with %s is used: %s', async (platform, mark, isUsed) => {
  safeStorage.encryptStringAsync.mockResolvedValue(Buffer.from(`${mark}\x01\x02`));
  expect(Boolean(await systemSecrets(platform)?.())).toBe(isUsed);
});

it('a desktop without a keyring has no store, and another one is not asked before its first use', () => {
  expect(systemSecrets('linux')).not.toBeNull();
  safeStorage.getSelectedStorageBackend.mockReturnValue('basic_text');
  expect(systemSecrets('linux')).toBeNull();
  expect(safeStorage.isAsyncEncryptionAvailable).not.toHaveBeenCalled();
});

it('a store that does not answer fails, and does not count as missing', async () => {
  vi.useFakeTimers();
  safeStorage.isAsyncEncryptionAvailable.mockReturnValue(new Promise(() => undefined));
  const failed = expect(systemSecrets('linux')?.()).rejects.toThrow('did not answer');
  await vi.runAllTimersAsync();
  await failed;
});
