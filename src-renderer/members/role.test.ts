import { expect, it } from 'vitest';
import { endpointHintOf, roleHintOf } from './role';

it('a leader at the only endpoint of a connection is said to be the only member only when the cluster says so', () => {
  expect(endpointHintOf('leader', 1, 3)).toBe('leaderOnlyEndpoint');
  expect(endpointHintOf('leader', 1, null)).toBe('leaderOnlyEndpoint');
  expect(endpointHintOf('leader', 1, 1)).toBe('leaderAlone');
  expect(endpointHintOf('leader', 2, 1)).toBe('leaderAlone');
  expect(endpointHintOf('leader', 3, 3)).toBe('leader');
  expect(endpointHintOf('follower', 1, 3)).toBe('follower');
});

it('a leader without followers is not said to replicate to them', () => {
  expect(roleHintOf('leader', 1)).toBe('leaderAlone');
  expect(roleHintOf('leader', 3)).toBe('leader');
  expect(roleHintOf('down', 1)).toBe('down');
});
