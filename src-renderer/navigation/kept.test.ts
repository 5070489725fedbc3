import * as v from 'valibot';
import { expect, test } from 'vitest';
import { nextTick } from 'vue';
import { keptOverReload } from './kept';

test('a kept value is there again after a reload, unless it no longer fits', async () => {
  keptOverReload('step', v.number(), 0).value = 3;
  await nextTick();
  expect(keptOverReload('step', v.number(), 0).value).toBe(3);
  expect(keptOverReload('step', v.string(), 'first').value).toBe('first');
});
