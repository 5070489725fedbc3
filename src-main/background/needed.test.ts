import { expect, it } from 'vitest';
import { type Demand, isNeeded } from './needed';

it.each<[string, Partial<Demand>]>([
  ['for the command that started it', { isAwaited: true }],
  ['for a running cluster', { hasRunningCluster: true }],
  ['for a follower', { clients: ['follower'] }],
  ['for a command, although a window waits', { clients: ['successor', 'command'] }],
])('the background host stays %s', (_, demand) => {
  expect(isNeeded({ clients: [], isAwaited: false, hasRunningCluster: false, ...demand })).toBe(true);
});

it.each<[string, Demand]>([
  ['when nothing needs it', { clients: [], isAwaited: false, hasRunningCluster: false }],
  [
    'for a window, whatever runs',
    { clients: ['follower', 'successor'], isAwaited: true, hasRunningCluster: true },
  ],
])('the background host ends %s', (_, demand) => {
  expect(isNeeded(demand)).toBe(false);
});
