import { createPinia } from 'pinia';
import { expect, it } from 'vitest';
import { nextTick } from 'vue';
import { forgetFilter, useWatchFilter } from './filter';

it('a watch has its filter again after a restart, until it ends', async () => {
  const before = useWatchFilter(createPinia());
  before.watchId = 'a';
  before.typed = 'x';
  before.form.key = '/app/*';
  await nextTick();
  sessionStorage.clear();
  const after = useWatchFilter(createPinia());
  expect(after.narrows).toBe(false);
  after.watchId = 'a';
  expect(after.applied).toMatchObject({ search: Uint8Array.of(0x78), condition: { key: '/app/*' } });
  after.watchId = 'b';
  forgetFilter('a');
  after.watchId = 'a';
  expect(after.narrows).toBe(false);
});

it('"Show only this key" escapes what a glob would read as wildcards', () => {
  const filter = useWatchFilter(createPinia());
  filter.showKey({ bytes: new TextEncoder().encode('a[0]?*'), size: 6 });
  expect(filter.form.key).toBe('a\\x5b0]\\x3f\\x2a');
});
