import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { silentLog } from '../base/log';
import { PreferencesStore } from './preferences';

let folder = '';
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-preferences-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const saved = () => new PreferencesStore(folder, silentLog).state.value;

it('preferences are saved while the engine runs, and a removed one stays removed', async () => {
  const store = new PreferencesStore(folder, silentLog);
  store.set('dock', 'open 300');
  store.set('width', '400');
  store.set('dock', null);
  await expect.poll(saved).toEqual({ width: '400' });
});

it('a preference that could not be written still applies, and is saved at the end', async () => {
  const warn = vi.fn();
  const store = new PreferencesStore(folder, { ...silentLog, warn });
  await rm(folder, { recursive: true });
  store.set('width', '400');
  await expect.poll(() => warn).toHaveBeenCalled();
  expect(store.state.value).toEqual({ width: '400' });
  await mkdir(folder);
  store.dispose();
  expect(saved()).toEqual({ width: '400' });
});

it('the preferences of a newer Quorate are left as they are', async () => {
  const file = join(folder, 'preferences.json');
  await writeFile(file, '{"version":99}');
  const store = new PreferencesStore(folder, silentLog);
  store.set('width', '400');
  store.dispose();
  expect(await readFile(file, 'utf8')).toBe('{"version":99}');
});
