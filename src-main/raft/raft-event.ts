import type { Ballot, RaftHappening, RaftRole, Refusal } from '@shared/contract/moments';

/** What one line of a node's log says about Raft. `own` and each `peer` are member IDs in hex, as etcd writes them. */
export type RaftEvent = { readonly own: string } & RaftHappening;

/** Every line of Raft begins with the ID of the member that writes it. */
const OWN = /^(?:raft\.node: )?([0-9a-f]{1,16}) (.{1,2000})$/;
const ID = /([0-9a-f]{1,16})/.source;
const NUMBER = /(\d{1,20})/.source;
const wording = ({ source }: RegExp) => new RegExp(source.replaceAll('ID', ID).replaceAll('#', NUMBER));

const ballotOf = (word: string | undefined): Ballot => (word === 'Pre' ? 'pre-vote' : 'vote');

type Groups = readonly (string | undefined)[];

/** What follows the own ID; the same from 3.3 to 3.7. */
const PATTERNS: readonly (readonly [RegExp, (groups: Groups, own: string) => RaftHappening | null])[] = [
  [
    wording(/^became (follower|pre-candidate|candidate|leader) at term #$/),
    ([role, term = '']) => ({ kind: 'became', role: role as RaftRole, term }),
  ],
  [
    wording(/^(?:elected leader|changed leader from ID to) ID at term #$/),
    ([former, peer = '', term = '']) => ({ kind: 'follows', peer, term, ...(former && { former }) }),
  ],
  [wording(/^lost leader ID at term #$/), ([peer = '', term = '']) => ({ kind: 'lost', peer, term })],
  [
    wording(/^\[term: #\] received a MsgAppResp message with higher term from ID \[term: #\]/),
    ([term = '', peer = '', peerTerm = '']) => ({ kind: 'forced', term, peer, peerTerm }),
  ],
  [/^stepped down to follower since quorum is not active$/, () => ({ kind: 'steps-down' })],
  [
    wording(/^\[[^\]]*\] sent Msg(Pre)?Vote request to ID at term #$/),
    ([pre, peer = '', term = '']) => ({ kind: 'asks', ballot: ballotOf(pre), peer, term }),
  ],
  [
    wording(
      /^\[logterm: #, index: #, vote: ID\] (cast|rejected|ignored) Msg(Pre)?Vote \w+ ID \[logterm: #, index: #\] at term #(: lease)?/,
    ),
    voteOf,
  ],
  [
    wording(/^received Msg(Pre)?VoteResp (rejection )?from ID at term #$/),
    ([pre, rejection, peer = '', term = '']) => ({
      kind: 'hears',
      ballot: ballotOf(pre),
      peer,
      term,
      granted: rejection === undefined,
    }),
  ],
  [
    wording(/^\[term #\] starts to transfer leadership to ID$/),
    ([term = '', peer = '']) => ({ kind: 'hands-over', peer, term }),
  ],
  [
    wording(/^\[term #\] received MsgTimeoutNow from ID and starts /),
    ([term = '', peer = '']) => ({ kind: 'takes-over', peer, term }),
  ],
  [/^switched to configuration voters=\(([\w ]*)\)(?: learners=\(([\w ]*)\))?/, membershipOf],
  [/^\[commit: \d+\] restored snapshot /, () => ({ kind: 'restores-snapshot' })],
];

/** The member that wrote a line of Raft, whatever the line says. A short number may be anything, so it does not count. */
export function writerIn(message: string): string | null {
  const [, own = ''] = OWN.exec(message) ?? [];
  return own.length >= 12 ? own : null;
}

/** Null for lines that say nothing about Raft, which most do not. */
export function raftEvent(message: string): RaftEvent | null {
  const [, own, rest = ''] = OWN.exec(message) ?? [];
  if (own === undefined) return null;
  for (const [pattern, make] of PATTERNS) {
    const groups = pattern.exec(rest);
    const what = groups && make(groups.slice(1), own);
    if (what) return { own, ...what };
  }
  return null;
}

function voteOf(groups: Groups): RaftHappening {
  const [logTerm, index, voted, how, pre, peer = '', peerLogTerm, peerIndex, term = '', lease] = groups;
  const why = (): Refusal => {
    if (lease !== undefined) return 'hears-leader';
    // Raft compares the terms of the last entries first (section 5.4.1 of its paper).
    const ahead = Number(logTerm) - Number(peerLogTerm) || Number(index) - Number(peerIndex);
    if (ahead > 0) return 'older-log';
    return pre === undefined && voted !== '0' ? 'has-voted' : 'unsaid';
  };
  return { kind: 'votes', ballot: ballotOf(pre), peer, term, refusal: how === 'cast' ? null : why() };
}

/** Only this line has its IDs in decimal, before 3.7. */
function membershipOf([voters = '', learners = '']: Groups, own: string): RaftHappening | null {
  const isIn = (ids: string) =>
    ids.split(' ').some((id) => id === own || id === BigInt(`0x${own}`).toString());
  if (isIn(learners)) return { kind: 'joins', as: 'learner' };
  return isIn(voters) ? { kind: 'joins', as: 'voter' } : null;
}
