import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { pretendPlatform } from '../../../test/support/other-system';
import { writeAtomically } from './atomic-file';
import { renamePath } from './rename';

vi.mock('node:fs', { spy: true });
vi.mock('node:fs/promises', { spy: true });

let file = '';
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-rename-'));
  file = join(folder, 'file');
  writeFileSync(file, 'old');
  return () => rmSync(folder, { recursive: true });
});
afterEach(() => void vi.resetAllMocks());

const deny = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

it.each(['EPERM', 'EACCES', 'EBUSY'])(
  'on Windows a rename outlasts a virus scanner that causes %s',
  async (code) => {
    pretendPlatform('win32');
    vi.mocked(renameSync).mockImplementationOnce(deny(code)).mockImplementationOnce(deny(code));
    writeAtomically(file, 'new');
    vi.mocked(rename).mockImplementationOnce(deny(code)).mockImplementationOnce(deny(code));
    await renamePath(file, `${file}.moved`);
    expect(readFileSync(`${file}.moved`, 'utf8')).toBe('new');
  },
);

it('on Windows a rename that stays denied fails, and leaves the old text', () => {
  pretendPlatform('win32');
  vi.mocked(renameSync).mockImplementation(deny('EPERM'));
  expect(() => writeAtomically(file, 'new')).toThrow('EPERM');
  expect(readFileSync(file, 'utf8')).toBe('old');
});

it.each([
  ['linux', 'EACCES'],
  ['win32', 'ENOENT'],
] as const)('on %s a rename is not tried again after %s', async (platform, code) => {
  pretendPlatform(platform);
  vi.mocked(rename).mockImplementationOnce(deny(code));
  await expect(renamePath(file, `${file}.moved`)).rejects.toThrow(code);
});
