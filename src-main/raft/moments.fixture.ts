import type { Happening, Moment } from '@shared/contract/moments';
import { LogReader } from './log-reader';

/** At a millisecond: a line of Raft, or what the app did to a node. Nodes go by their member IDs. */
export type Scene = readonly (
  readonly [ms: number, line: string] | readonly [ms: number, node: string, what: Happening]
)[];

export function momentsOf(scene: Scene): Moment[] {
  return scene.flatMap(([ms, text, what]) => {
    if (what) return { at: ms * 1000, node: text, what, line: null };
    const record = { at: null, level: 'info' as const, message: text, fields: [], caller: null };
    return new LogReader(text.replace('raft.node: ', '').slice(0, 1)).read(record, ms * 1000) ?? [];
  });
}

/** A node of a, b and c stands, and asks the others. */
export function stands(ms: number, node: string, term: number, pre: '' | 'Pre' = ''): Scene {
  const others = ['a', 'b', 'c'].filter((other) => other !== node);
  return [
    [ms, `${node} became ${pre ? 'pre-' : ''}candidate at term ${term}`],
    ...others.map(
      (other) =>
        [
          ms,
          `${node} [logterm: 1, index: 3] sent Msg${pre}Vote request to ${other} at term ${term}`,
        ] as const,
    ),
    [ms, `${node} received Msg${pre}VoteResp from ${node} at term ${term}`],
  ];
}

/** It wins with one other vote; each message takes a millisecond. */
export function wins(ms: number, node: string, voter: string, term: number): Scene {
  return [
    ...stands(ms, node, term),
    [ms + 1, `${voter} became follower at term ${term}`],
    [
      ms + 1,
      `${voter} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${node} [logterm: 1, index: 3] at term ${term}`,
    ],
    [ms + 2, `${node} received MsgVoteResp from ${voter} at term ${term}`],
    [ms + 2, `${node} became leader at term ${term}`],
    [ms + 3, `raft.node: ${voter} elected leader ${node} at term ${term}`],
  ];
}

export const killed: Happening = { kind: 'ends', how: 'killed' };
export const cutOff: Happening = { kind: 'reaches', others: 0, of: 2, isCutOff: true };
export const healed: Happening = { kind: 'reaches', others: 2, of: 2, isCutOff: false };
