import { expect, it } from 'vitest';
import { roleHintOf } from './role';

it('a leader without followers is not said to replicate to them', () => {
  expect(roleHintOf('leader', 1)).toBe('leaderAlone');
  expect(roleHintOf('leader', 3)).toBe('leader');
  expect(roleHintOf('down', 1)).toBe('down');
});
