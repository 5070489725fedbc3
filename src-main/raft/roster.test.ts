import { MAX_NODES } from '@shared/contract/local';
import { expect, it } from 'vitest';
import { Roster } from './roster';

const voters = (count: number) => new Set(Array.from({ length: count }, (_, index) => `n${index}`));

it('faults count in the largest local cluster, and are not tried on each pair of more nodes', () => {
  const roster = new Roster();
  const groups = [...voters(MAX_NODES)].map((node) => [node]);
  let looks = 0;
  roster.takeFault(
    {
      kind: 'split',
      get groups() {
        looks++;
        return groups;
      },
    },
    false,
  );
  expect(roster.shortOfQuorum(voters(32))).toBeNull();
  expect(looks).toBe(0);
  expect(roster.shortOfQuorum(voters(MAX_NODES))).toBe(1);
});
