import type { FailureValue } from '@shared/contract/base/failures';
import { expect, test } from 'vitest';
import { toasts } from '../ui/overlays/toast';
import { reportUnexpected } from './unexpected';

test('a failure with a code says what happened and what to do, and a bug shows its details', () => {
  const failure: FailureValue = { code: 'DISK_FULL', data: { path: '/data/settings.json' } };
  reportUnexpected(failure);
  reportUnexpected(new Error('a bug'));
  expect(toasts.value).toMatchObject([
    {
      title: 'The disk is full: nothing more can be written to /data/settings.json.',
      text: 'Free some space, then try again.',
    },
    {
      title: 'Something unexpected went wrong',
      text: 'a bug',
      details: expect.stringContaining('a bug') as string,
    },
  ]);
});
