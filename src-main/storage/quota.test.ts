import { DEFAULT_QUOTA } from '@shared/contract/members';
import { expect, test } from 'vitest';
import { quotaFrom } from './quota';

test.each([
  [800, 700, null, 1, 800, 'status'],
  [null, 700, null, 1, 700, 'metrics'],
  [0, null, 600, 1, 600, 'settings'],
  [-1, null, 600, 1, null, 'off'],
  [null, -1, null, 1, null, 'off'],
  [null, null, null, 1, DEFAULT_QUOTA, 'assumed'],
  [null, null, null, DEFAULT_QUOTA + 1, null, 'unknown'],
])(
  'status %s, metrics %s, settings %s and size %s give the quota %s (%s)',
  (dbSizeQuota, metrics, settings, dbSize, quota, quotaSource) => {
    expect(quotaFrom({ dbSizeQuota, dbSize }, { metrics, settings })).toEqual({ quota, quotaSource });
  },
);
