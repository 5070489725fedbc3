import { describe, expect, it } from 'vitest';
import { quorumOf, survives } from './quorum';

describe('a quorum', () => {
  it.each([
    [1, 1, 0],
    [2, 2, 0],
    [3, 2, 1],
    [4, 3, 1],
    [5, 3, 2],
    [6, 4, 2],
    [7, 4, 3],
    [9, 5, 4],
  ])('of %d is %d and survives %d', (voters, quorum, failures) => {
    expect(quorumOf(voters)).toBe(quorum);
    expect(survives(voters)).toBe(failures);
  });
});
