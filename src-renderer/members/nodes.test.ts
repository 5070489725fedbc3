import { describe, expect, it } from 'vitest';
import { stateWord, viewNodes } from './nodes';
import { killed, sampleCluster, sampleMembers, sampleNode, up } from './sample';

it('a node shows what its process does before its health has arrived', () => {
  const roles = (report: Parameters<typeof viewNodes>[1]) =>
    viewNodes(sampleCluster([killed, up, up, up]), report).map(({ role }) => role);
  expect(roles(null)).toEqual(['down', 'asking', 'asking', 'asking']);
  expect(roles(sampleMembers(undefined, {}, { cluster: sampleCluster() }))).toEqual([
    'down',
    'follower',
    'follower',
    'asking',
  ]);
});

describe('the word for a state', () => {
  it('tells a kill from a crash, and gives the code of an exit', () => {
    expect(stateWord(sampleNode(0, killed)).key).toBe('members.state.killed');
    expect(stateWord(sampleNode(0, { ...killed, byUs: false }))).toEqual({
      key: 'members.state.crashed',
      named: { signal: 'SIGKILL' },
    });
    const reason = { trouble: 'other', detail: '' } as const;
    const exited = {
      kind: 'exited',
      how: 'itself',
      at: '2026-11-23T15:11:16.060Z',
      reason,
      tail: [],
    } as const;
    expect(stateWord(sampleNode(0, { ...exited, tail: [], code: 1 })).named).toEqual({ code: 1 });
    expect(stateWord(sampleNode(0, { ...exited, tail: [], code: null })).key).toBe('members.state.exited');
    expect(stateWord(sampleNode(0, up)).key).toBe('members.state.up');
  });
});
