import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseLogLine } from '../logs/record';
import { type RaftEvent, raftEvent } from './raft-event';

const logs = join(__dirname, '..', 'logs', 'samples');

/** The events of a recorded log: an election, a killed leader, a leadership that was handed over. */
function eventsOf(version: string): readonly RaftEvent[] {
  return readFileSync(join(logs, `etcd-${version}.log`), 'utf8')
    .split('\n')
    .flatMap((line) => raftEvent(parseLogLine(line).message) ?? []);
}

describe.each(['3.4', '3.5', '3.6', '3.7'])('the log of etcd %s', (version) => {
  const events = eventsOf(version);

  it('tells who leads, who was lost, and who asked whom for a vote', () => {
    const kinds = new Set(events.map(({ kind }) => kind));
    for (const kind of ['became', 'follows', 'lost', 'asks', 'votes', 'hears', 'hands-over'] as const)
      expect(kinds, kind).toContain(kind);
  });

  it('has no line about terms or votes that is not understood', () => {
    const unread = readFileSync(join(logs, `etcd-${version}.log`), 'utf8')
      .split('\n')
      .map((line) => parseLogLine(line).message)
      .filter((message) => /elected|became (f|p|c|l)|cast Msg|VoteResp from|lost leader/.test(message))
      .filter((message) => raftEvent(message) === null);
    expect(unread).toEqual([]);
  });
});

it.each<[line: string, event: RaftEvent]>([
  [
    '2d33 [logterm: 2, index: 8] sent MsgPreVote request to 646d at term 2',
    { own: '2d33', kind: 'asks', ballot: 'pre-vote', peer: '646d', term: '2' },
  ],
  [
    '2d33 [logterm: 1, index: 3, vote: 0] cast MsgVote for 646d [logterm: 1, index: 3] at term 2',
    { own: '2d33', kind: 'votes', ballot: 'vote', peer: '646d', term: '2', refusal: null },
  ],
  [
    '318c [logterm: 2, index: 8, vote: 162f] ignored MsgPreVote from 5309 [logterm: 2, index: 8] at term 2: lease is not expired (remaining ticks: 3)',
    {
      own: '318c',
      kind: 'votes',
      ballot: 'pre-vote',
      peer: '5309',
      term: '2',
      refusal: 'hears-leader',
    },
  ],
  [
    '318c [logterm: 2, index: 9, vote: 0] rejected MsgVote from 5309 [logterm: 2, index: 8] at term 3',
    {
      own: '318c',
      kind: 'votes',
      ballot: 'vote',
      peer: '5309',
      term: '3',
      refusal: 'older-log',
    },
  ],
  [
    '2d33 received MsgVoteResp rejection from 646d at term 3',
    { own: '2d33', kind: 'hears', ballot: 'vote', peer: '646d', term: '3', granted: false },
  ],
  ['2d33 stepped down to follower since quorum is not active', { own: '2d33', kind: 'steps-down' }],
])('%s', (line, event) => {
  expect(raftEvent(line)).toEqual(event);
});
