import { open } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { Failure } from '../failure';
import { withFileFailures } from './file-failure';

function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

it.each([
  ['ENOSPC', { code: 'DISK_FULL', data: { path: '/data' } }],
  ['EDQUOT', { code: 'DISK_FULL', data: { path: '/data' } }],
  ['EACCES', { code: 'NOT_PERMITTED', data: { path: '/data', action: 'write' } }],
  ['EPERM', { code: 'NOT_PERMITTED', data: { path: '/data', action: 'write' } }],
  ['EROFS', { code: 'DISK_READ_ONLY', data: { path: '/data' } }],
  ['ENOTDIR', { code: 'PATH_TAKEN', data: { path: '/data' } }],
  ['ELOOP', { code: 'PATH_TAKEN', data: { path: '/data' } }],
  ['EMFILE', { code: 'TOO_MANY_FILES', data: { path: '/data' } }],
  ['ENFILE', { code: 'TOO_MANY_FILES', data: { path: '/data' } }],
  ['EIO', { code: 'FILE_UNUSABLE', data: { path: '/data', code: 'EIO', detail: 'EIO' } }],
  ['ENOENT', { code: 'FILE_UNUSABLE', data: { path: '/data', code: 'ENOENT', detail: 'ENOENT' } }],
  ['ENAMETOOLONG', { code: 'FILE_UNUSABLE', data: { code: 'ENAMETOOLONG' } }],
])('%s becomes a failure that the user can read', async (code, failure) => {
  await expect(
    withFileFailures('/data', 'write', () => Promise.reject(systemError(code))),
  ).rejects.toMatchObject(failure);
});

it.each([systemError('ERR_INVALID_ARG_VALUE'), systemError('Z_DATA_ERROR'), new Error('EIO')])(
  'what is no error of the file system stays what it is: %s',
  async (error) => {
    await expect(withFileFailures('/data', 'write', () => Promise.reject(error))).rejects.toBe(error);
  },
);

it('a failure stays what it is', async () => {
  const failure = new Failure('DATA_FOLDER_GONE', { path: '/data' });
  await expect(withFileFailures('/data', 'write', () => Promise.reject(failure))).rejects.toBe(failure);
});

it.runIf(process.platform === 'linux')('a device that is really full is told as full', async () => {
  const full = await open('/dev/full', 'w');
  try {
    await expect(withFileFailures('/dev/full', 'write', () => full.writeFile('x'))).rejects.toMatchObject({
      code: 'DISK_FULL',
      data: { path: '/dev/full' },
    });
  } finally {
    await full.close();
  }
});

it('a NUL in a path is the fault of that path, not a bug', async () => {
  await expect(withFileFailures('a\0b', 'create', () => open('a\0b'))).rejects.toMatchObject({
    code: 'FILE_UNUSABLE',
  });
});
