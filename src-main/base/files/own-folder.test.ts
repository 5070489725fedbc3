import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { OwnFolder } from './own-folder';

vi.mock('node:fs', { spy: true });

it('a link to our claim does not make the folder of another user ours', () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-own-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [path, moved] = [join(root, 'data'), join(root, 'moved')];
  mkdirSync(path);
  writeFileSync(join(path, 'claim'), '');
  const own = new OwnFolder(path, join(path, 'claim'));
  onTestFinished(() => own.dispose());

  renameSync(path, moved);
  mkdirSync(path);
  symlinkSync(join(moved, 'claim'), join(path, 'claim'));
  expect(own.problem).toBeNull();

  // Only root could really give the folder away.
  const found = lstatSync(path);
  vi.mocked(statSync).mockReturnValue(Object.assign(found, { uid: found.uid + 1 }));
  onTestFinished(() => void vi.mocked(statSync).mockReset());
  expect(own.problem?.code).toBe('DATA_FOLDER_GONE');
});
