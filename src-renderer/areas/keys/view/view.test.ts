import { MAX_PATH } from '@shared/contract/keys';
import { expect, test } from 'vitest';
import { toasts } from '../../../ui/overlays/toast';
import { createView } from './view';

test('a key that is too long to be opened leaves the open one, and says why', () => {
  const view = createView('c1');
  const longest = { kind: 'key', path: new Uint8Array(MAX_PATH) } as const;
  view.select(longest);
  expect([view.selection.value, toasts.value]).toEqual([longest, []]);
  view.select({ kind: 'key', path: new Uint8Array(MAX_PATH + 1) });
  expect(view.selection.value).toBe(longest);
  expect(toasts.value.map(({ title }) => title)).toEqual([
    'This key is longer than 4 KiB, too long to be opened here.',
  ]);
});
