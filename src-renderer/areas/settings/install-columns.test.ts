import type { FailureValue } from '@shared/contract/base/failures';
import { expect, it } from 'vitest';
import { installProblem } from './install-columns';

const path = '/opt/etcd';

it.each<FailureValue>([
  { code: 'ETCD_UNUSABLE', data: { path, reason: { kind: 'no-program' } } },
  { code: 'ETCD_TOO_OLD', data: { version: '3.3.0', minimum: '3.4.0' } },
])('names the path of an etcd with $code once', (problem) => {
  expect(installProblem({ path, problem })?.match(/\/opt\/etcd/g)).toEqual([path]);
});
