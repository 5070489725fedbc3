import { expect, it } from 'vitest';
import { whyEmpty } from './empty-log';

it.each([
  ['nothing', { received: 0, waiting: 0, paused: false }],
  ['paused', { received: 0, waiting: 0, paused: true }],
  ['paused', { received: 2, waiting: 2, paused: true }],
  ['paused', { received: 3, waiting: 1, paused: true }],
  ['cleared', { received: 3, waiting: 0, paused: false }],
] as const)('a log is empty for the reason %s with %j', (reason, info) => {
  expect(whyEmpty({ ...info, phase: { kind: 'live', endpoint: 'a' } })).toBe(reason);
});

it.each([
  { kind: 'failed', failure: { code: 'PERMISSION_DENIED', data: { user: null, action: 'Watch', key: 'a' } } },
  { kind: 'resuming', since: '2026-01-01T00:00:00Z', failure: null },
  { kind: 'behind', endpoint: 'a', revision: '9' },
] as const)('a watch in the phase $kind does not claim that nothing has changed', (phase) => {
  for (const received of [0, 3])
    expect(whyEmpty({ received, waiting: 0, paused: false, phase })).toBe('notLive');
});
