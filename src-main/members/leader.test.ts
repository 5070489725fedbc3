import { describe, expect, it } from 'vitest';
import { isLeaderLost, leaderOf } from './leader';
import { nextRow } from './row';
import { answeredRow } from './rows.fixture';

const a = answeredRow({ memberId: 'a' });
const b = answeredRow({ memberId: 'b' });
const c = answeredRow({ memberId: 'c' });
const noNames: ReadonlyMap<string, string> = new Map();

function silent(row: typeof a) {
  return nextRow(
    row,
    {
      kind: 'failed',
      failure: { code: 'DEADLINE_EXCEEDED', data: { endpoint: row.endpoint, afterMs: 1000 } },
    },
    false,
  );
}

const notLost = () => false;

describe('the leader', () => {
  it('is the one that all name', () => {
    expect(leaderOf([a, b, c], noNames, notLost)).toEqual({ memberId: 'a', name: 'node a', term: '2' });
  });

  it('is the one of the highest term, as numbers go', () => {
    const stale = answeredRow({ memberId: 'a', raftTerm: '9' });
    const fresh = answeredRow({ memberId: 'b', leader: 'b', raftTerm: '10' });
    expect(leaderOf([stale, fresh], noNames, notLost)).toEqual({ memberId: 'b', name: 'node b', term: '10' });
  });

  it('is not what a member said that answers no more', () => {
    const last = silent(answeredRow({ memberId: 'a', raftTerm: '9' }));
    const fresh = answeredRow({ memberId: 'b', leader: 'b', raftTerm: '3' });
    expect(leaderOf([last, fresh], noNames, notLost)?.memberId).toBe('b');
  });

  it('is not hidden by a candidate with a term of its own', () => {
    const cutOff = answeredRow({ memberId: 'c', leader: null, raftTerm: '40' });
    expect(leaderOf([a, b, cutOff], noNames, notLost)?.memberId).toBe('a');
  });

  it('may be silent to us while its followers hear it', () => {
    expect(leaderOf([silent(a), b, c], noNames, notLost)?.memberId).toBe('a');
  });

  it('is none that hangs and that only its own log names', () => {
    const byLog = { memberId: 'a', name: 'node a', term: '2' };
    const alone = answeredRow({ memberId: 'c', leader: null });
    expect(leaderOf([silent(a), silent(b), alone], noNames, notLost, byLog)).toBeNull();
    expect(leaderOf([a, b, c].map(silent), noNames, notLost, byLog)).toBeNull();
  });

  it('is none that fell silent just now, though its followers name it', () => {
    const lost = silent(a);
    expect(leaderOf([lost, b, c], noNames, (row) => row === lost)).toBeNull();
  });

  it('is none whose process does not run, though its followers do not know it yet', () => {
    expect(leaderOf([nextRow(a, { kind: 'not-running' }, false), b, c], noNames, notLost)).toBeNull();
  });

  it('is none that knows itself that it leads no more, though others still name it', () => {
    const steppedDown = answeredRow({ memberId: 'a', leader: null });
    expect(leaderOf([steppedDown, b, c], noNames, notLost)).toBeNull();
  });

  it('is the new one, though its own last answer is from before its election', () => {
    const before = answeredRow({ memberId: 'b', leader: null, raftTerm: '2' });
    const follower = answeredRow({ memberId: 'c', leader: 'b', raftTerm: '3' });
    expect(leaderOf([before, follower], noNames, notLost)?.memberId).toBe('b');
  });

  it('is not taken from a learner, which never notices that its leader is gone', () => {
    const learner = answeredRow({ memberId: 'd', isLearner: true });
    expect(leaderOf([learner], noNames, notLost)).toBeNull();
    const state = { rows: [learner], leader: null, clusters: null, list: null, isProxied: false };
    expect(isLeaderLost(state)).toBe(false);
    expect(leaderOf([answeredRow({ memberId: 'b', leader: null }), learner], noNames, notLost)).toBeNull();
    expect(leaderOf([silent(a), learner], noNames, notLost)).toBeNull();
  });

  it('is the new one of the log before any member is asked again, unless it is lost by now', () => {
    const byLog = { memberId: 'b', name: 'node b', term: '3' };
    expect(leaderOf([silent(a), b, c], noNames, notLost, byLog)).toEqual(byLog);
    expect(leaderOf([a, silent(b), c], noNames, (row) => row.status?.memberId === 'b', byLog)).toBeNull();
  });

  it('is not the one of the log once the members name another in a later term', () => {
    const byLog = { memberId: 'b', name: 'node b', term: '1' };
    expect(leaderOf([a, b, c], noNames, notLost, byLog)?.name).toBe('node a');
  });

  it('without a row has its name from the member list, or its ID', () => {
    expect(leaderOf([b], new Map([['a', 'n1']]), notLost)?.name).toBe('n1');
    expect(leaderOf([b], noNames, notLost)?.name).toBe('a');
  });

  it('whose name nobody has told goes by its address', () => {
    const nameless = { ...a, name: '', endpoint: 'http://10.0.0.1:2379' };
    expect(leaderOf([nameless, b], new Map([['a', 'n1']]), notLost)?.name).toBe('n1');
    expect(leaderOf([nameless, b], noNames, notLost)?.name).toBe('10.0.0.1:2379');
  });

  it.each([
    ['nobody is asked', []],
    ['nobody answers', [silent(a), silent(b)]],
    ['nobody knows one', [answeredRow({ leader: null })]],
  ])('is none when %s', (_, rows) => {
    expect(leaderOf(rows, noNames, notLost)).toBeNull();
  });
});
