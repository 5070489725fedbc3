import type { Job } from '@shared/contract/jobs';
import { expect, it } from 'vitest';
import { incompleteCopiesOf, runningOn } from './unfinished';
import { titleOf } from './words';

const local = (cluster: string) => ({ kind: 'local', cluster }) as const;
const copy: Job = {
  id: 'j1',
  kind: 'applyChange',
  about: { change: 'c1', action: 'copy', subject: '/new/', total: 2, from: '/old/', to: '/new/' },
  source: local('from'),
  connection: local('to'),
  startedAt: '2026-11-27T12:00:00.000Z',
  progress: null,
  step: null,
  status: { state: 'running', cancelling: false },
};

it.each([
  [local('from'), 1, 1],
  [local('to'), 1, 0],
  [local('other'), 0, 0],
  ['/', 1, 1],
  ['/old/a/', 1, 1],
  ['/new/', 1, 0],
  ['/other/', 0, 0],
  [{ kind: 'key', key: '/old/a' } as const, 1, 1],
  [{ kind: 'key', key: '/old' } as const, 0, 0],
])(
  'a copy needs both sides while it runs, and its source until it is complete: %j',
  (keys, running, incomplete) => {
    const cancelled: Job = { ...copy, status: { state: 'cancelled', endedAt: copy.startedAt } };
    expect(runningOn(keys, [cancelled, copy])).toHaveLength(running);
    expect(incompleteCopiesOf(keys, [cancelled])).toHaveLength(incomplete);
  },
);

it.each([
  ['that wrote all of its keys is complete', {}, {}, null],
  ['that left a changed key alone is not complete', {}, { count: 1, first: '/new/a' }, '/new/a had changed'],
  [
    'of the permitted ranges is not complete',
    { only: 'permitted' },
    {},
    'Only the permitted ranges of /old/ were copied.',
  ],
] as const)('a copy %s', (_, about, result, says) => {
  const done: Job = {
    ...copy,
    about: { ...copy.about, ...about },
    status: { state: 'done', endedAt: copy.startedAt, result: { written: 1, count: 0, ...result } },
  };
  expect(incompleteCopiesOf('/old/', [done]).map(titleOf)).toEqual(
    says ? [expect.stringContaining(says)] : [],
  );
});
