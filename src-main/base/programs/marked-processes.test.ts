import { describe, expect, it } from 'vitest';
import { type MarkedProcess, toKill } from './marked-processes';

const SELF = 10;

const of = (pid: number, parent: number, mark: MarkedProcess['mark'], isZombie = false) => ({
  pid,
  parent,
  mark,
  isZombie,
});

describe('toKill', () => {
  it.each<[string, MarkedProcess[], number[], number[]]>([
    ['finds a marked process whose parent has ended', [of(20, 1, 'own'), of(21, 1, 'none')], [], [20]],
    [
      'finds descendants without a mark',
      [of(22, 21, 'none'), of(21, 20, 'none'), of(20, 1, 'own')],
      [],
      [20, 21, 22],
    ],
    ['finds a command that has dropped its mark', [of(20, 1, 'none'), of(21, 20, 'none')], [20], [20, 21]],
    ['spares the host of a run inside the run', [of(20, 1, 'own'), of(21, 20, 'other')], [], [20]],
    ['spares this process', [of(SELF, 1, 'own')], [], []],
    ['waits only for its own zombies', [of(20, SELF, 'none', true), of(21, 1, 'none', true)], [20, 21], [20]],
  ])('%s', (_, all, known, killed) => {
    expect(toKill(all, known, SELF).map(({ pid }) => pid)).toEqual(killed);
  });
});
